package dev.faultline.engine.cache.eviction;

import dev.faultline.sim.Sentence;
import dev.faultline.sim.TraceFormatter.Changes;
import dev.faultline.sim.Widget;
import dev.faultline.sim.Widget.Item;
import java.util.ArrayList;
import java.util.List;

/// A widget with a cache's latest requests, each marked as a hit or a miss.
public final class RecentRequests {

  /// The key of the widget's title.
  public static final String TITLE = "widget.requests";

  private static final int MAX_REQUESTS = 12;

  private final List<Item> requests = new ArrayList<>();

  /// Adds a request for `key`.
  public void add(String key, boolean isHit) {
    add(Item.box(key).withNotes(isHit ? "@item.hit" : "@item.miss").withTint(isHit ? 2 : 0));
  }

  /// Adds any other request.
  public void add(Item request) {
    requests.add(request);
    if (requests.size() > MAX_REQUESTS) {
      requests.removeFirst();
    }
  }

  /// Draws the requests, oldest first.
  public void show(Changes changes) {
    changes.widget(Sentence.of(TITLE), new Widget.Slots(requests, 0));
  }
}
