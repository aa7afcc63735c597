package dev.faultline.engine.cache.eviction;

import dev.faultline.sim.Sentence;
import dev.faultline.sim.Topology;
import dev.faultline.sim.TraceFormatter.Changes;
import dev.faultline.sim.TraceValue;
import dev.faultline.sim.View;
import dev.faultline.sim.Widget;
import dev.faultline.sim.Widget.Item;
import dev.faultline.sim.Widget.Style;
import java.util.ArrayList;
import java.util.List;

/// Draws a cache's requests beside its queue, its evicted keys and, for LFU, its counts.
final class EvictionWidgets {

  private static final int MAX_EVICTED = 6;

  private final EvictionRule rule;
  private final RecentRequests requests = new RecentRequests();
  private final List<Item> evicted = new ArrayList<>();

  EvictionWidgets(EvictionRule rule) {
    this.rule = rule;
  }

  Topology topology() {
    return Topology.EMPTY
        .section(Topology.Kind.CLIENT, Sentence.of("section.client"), RecentRequests.TITLE)
        .section(
            Topology.Kind.CACHE,
            Sentence.of("section." + rule.id()),
            "widget.queue." + rule.id(),
            "widget.counts",
            "widget.evicted");
  }

  /// @param note of the cache, such as `evict 7`
  /// @param queue after it
  void show(TraceValue note, View.Line queue, Changes changes) {
    switch (note.word(0)) {
      case "hit", "hits", "miss" -> requests.add(note.wordsFrom(1), !note.word(0).equals("miss"));
      case "delete" -> requests.add(Item.box(note.word(1)).withNotes("@item.delete"));
      case "evict" ->
          evicted.addFirst(Item.of(Sentence.of("item.key", note.word(1)), Style.INVALID));
      default -> {}
    }
    if (evicted.size() > MAX_EVICTED) {
      evicted.removeLast();
    }
    requests.show(changes);
    List<Item> keys = new ArrayList<>();
    List<Widget.Bar> counts = new ArrayList<>();
    for (String entry : queue.items()) {
      // An entry of LFU is a key and its count, such as `7×2`.
      String[] parts = entry.split("×", -1);
      keys.add(key(parts[0], keys.size(), queue));
      if (parts.length > 1) {
        Item label = Item.text(Sentence.of("item.key", parts[0]));
        counts.add(new Widget.Bar(label, TraceValue.parse(parts[1]).asLong()));
      }
    }
    changes.widget(
        Sentence.of("widget.queue." + rule.id()), new Widget.Slots(keys, queue.places()));
    if (rule == EvictionRule.LFU) {
      long max = counts.stream().mapToLong(Widget.Bar::value).max().orElse(0);
      changes.widget(Sentence.of("widget.counts"), new Widget.Bars(counts, Math.max(5, max)));
    }
    changes.widget(Sentence.of("widget.evicted"), new Widget.Slots(evicted, 0));
  }

  private Item key(String key, int index, View.Line queue) {
    if (key.equals(EvictionTraceFormatter.ELLIPSIS)) {
      return Item.text(key);
    }
    Item item =
        Item.of(
            Sentence.of("item.key", key), index == queue.moved() ? Style.HIGHLIGHTED : Style.BOX);
    if (index == queue.items().size() - 1) {
      return item.withNotes("@item.next-victim");
    }
    return index == 0 ? item.withNotes("@item.first." + rule.id()) : item;
  }
}
