package dev.faultline.engine.remote.readmodel;

import dev.faultline.sim.Widget;
import dev.faultline.sim.Widget.Item;
import dev.faultline.sim.Widget.Style;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Draws the queue of one [StockEventRelay]: its unacknowledged events, after the latest
/// acknowledged ones.
final class StockQueueWidget {

  /// Acknowledged events are shown only while the queue is no longer than this.
  private static final int MAX_WITH_ACKNOWLEDGED = 3;

  private final Map<String, Item> events = new LinkedHashMap<>();

  void sent(String event) {
    events.put(event, Item.of(event, Style.HIGHLIGHTED).withNotes("@widget.stock.waiting"));
  }

  void acknowledged(String event) {
    events.replace(event, Item.of(event, Style.INVALID).withNotes("@widget.stock.acknowledged"));
  }

  long waiting() {
    return events.values().stream().filter(it -> it.style() != Style.INVALID).count();
  }

  Widget widget() {
    Iterator<Item> oldest = events.values().iterator();
    while (events.size() > MAX_WITH_ACKNOWLEDGED && oldest.hasNext()) {
      if (oldest.next().style() == Style.INVALID) {
        oldest.remove();
      }
    }
    return new Widget.Slots(List.copyOf(events.values()), 0);
  }
}
