package dev.faultline.engine.store.recovery;

import dev.faultline.engine.store.api.Page;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Topology;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceFormatter.Changes;
import dev.faultline.sim.Widget;
import dev.faultline.sim.Widget.Item;
import dev.faultline.sim.Widget.Style;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Draws a database's memory beside its disk. The buffer pool shows only its dirty pages, because a
/// trace does not record when a clean page is evicted.
final class WalRecoveryWidgets {

  static final Topology TOPOLOGY =
      Topology.EMPTY
          .section(
              Topology.Kind.CACHE,
              Sentence.of("section.memory"),
              "widget.buffer-pool",
              "widget.log-buffer")
          .section(
              Topology.Kind.DATABASE,
              Sentence.of("section.disk"),
              "widget.data-pages",
              "widget.wal",
              "widget.doublewrite");

  private static final int MAX_RECORDS = 12;
  private static final Page INITIAL = new Page(0, 0);
  private static final List<Item> POWER_OFF = List.of(Item.of("@item.power-off", Style.FAILED));

  private final DiskStateView disk;

  /// The pages that the run's requests change.
  private final List<Integer> pages;

  private final Map<Integer, Page> dirty = new TreeMap<>();
  private boolean isDown;

  WalRecoveryWidgets(Trace trace, DiskStateView disk) {
    this.disk = disk;
    pages =
        trace.events().stream()
            .filter(event -> event.kind() == TraceEvent.Kind.CLIENT)
            .map(TraceEvent::payload)
            .filter(request -> request.is(RecoveryRequest.Add.class))
            .map(request -> request.get("page").asInt())
            .distinct()
            .limit(Widget.MAX_ITEMS)
            .sorted()
            .toList();
  }

  void changed(int number, Page page) {
    dirty.put(number, page);
  }

  void written(int number) {
    dirty.remove(number);
  }

  void setDown(boolean isDown) {
    this.isDown = isDown;
    dirty.clear();
  }

  /// @param log by LSN
  /// @param balances what clients would read; 0 for a page that is missing
  void show(
      NavigableMap<Long, WalRecoveryTraceFormatter.LogEntry> log,
      Map<Integer, Long> balances,
      Changes changes) {
    List<Item> pool = new ArrayList<>();
    List<Item> stored = new ArrayList<>();
    List<Item> read = new ArrayList<>();
    for (int number : pages) {
      Page page = dirty.get(number);
      if (page != null) {
        pool.add(page("p" + number, page, Style.HIGHLIGHTED));
      }
      stored.add(onDisk("p" + number, number));
      read.add(
          Item.box(Sentence.of("item.value", "p" + number, balances.getOrDefault(number, 0L))));
    }
    long synced = disk.syncedLsn();
    slots("widget.buffer-pool", isDown ? POWER_OFF : pool, changes);
    slots(
        "widget.log-buffer",
        isDown ? POWER_OFF : records(log.tailMap(synced, false), Style.TENTATIVE),
        changes);
    slots("widget.data-pages", stored, changes);
    slots("widget.wal", records(log.headMap(synced, true), Style.BOX), changes);
    if (disk.page(DiskStateView.COPY) != null || disk.isTorn(DiskStateView.COPY)) {
      slots("widget.doublewrite", List.of(onDisk("@item.copy", DiskStateView.COPY)), changes);
    }
    slots("widget.clients-read", isDown ? POWER_OFF : read, changes);
  }

  private Item onDisk(String name, int number) {
    Page page = disk.page(number);
    if (disk.isTorn(number)) {
      return Item.of(name, Style.FAILED).withNotes("@item.torn");
    }
    Style style = disk.isUnsynced(number) ? Style.TENTATIVE : Style.BOX;
    return page(name, page == null ? INITIAL : page, style);
  }

  private static Item page(String name, Page page, Style style) {
    Item item = Item.of(Sentence.of("item.value", name, page.balance()), style);
    Sentence lsn = Sentence.of("item.page-lsn", page.lsn());
    return style == Style.TENTATIVE ? item.withNotes(lsn, "@item.unsynced") : item.withNotes(lsn);
  }

  /// The newest records, each in the colour of its transaction.
  private static List<Item> records(
      NavigableMap<Long, WalRecoveryTraceFormatter.LogEntry> log, Style style) {
    List<Item> items = new ArrayList<>();
    for (var record : log.descendingMap().entrySet()) {
      if (items.size() == MAX_RECORDS) {
        items.add(Item.text("…"));
        break;
      }
      items.add(
          Item.of(record.getValue().text(), style)
              .withNotes("LSN " + record.getKey())
              .withTint(record.getValue().content().get("transaction").asInt()));
    }
    return items.reversed();
  }

  private static void slots(String title, List<Item> items, Changes changes) {
    changes.widget(Sentence.of(title), new Widget.Slots(items, 0));
  }
}
