package dev.faultline.sim.trace;

import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import java.util.ArrayList;
import java.util.List;

/// The spans during which each node of a run is down.
public final class NodeDowntimes {

  private NodeDowntimes() {}

  /// The spans in which `node` is down.
  public static List<EventSpan> down(Trace trace, int node) {
    List<EventSpan> down = new ArrayList<>();
    int since = -1;
    for (int i = 0; i < trace.events().size(); i++) {
      TraceEvent event = trace.events().get(i);
      if (event.node() != node) {
        continue;
      }
      if (event.kind() == TraceEvent.Kind.CRASH) {
        since = i;
      } else if (event.kind() == TraceEvent.Kind.RESTART && since >= 0) {
        down.add(new EventSpan(since, i));
        since = -1;
      }
    }
    if (since >= 0) {
      down.add(new EventSpan(since, EventSpan.OPEN));
    }
    return down;
  }
}
