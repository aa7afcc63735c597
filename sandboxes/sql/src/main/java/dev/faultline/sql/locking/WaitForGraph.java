package dev.faultline.sql.locking;

import java.util.ArrayList;
import java.util.List;

/// The wait-for graph of the sessions.
record WaitForGraph(List<LockSnapshot.Wait> waits) {

  WaitForGraph {
    waits = List.copyOf(waits);
  }

  /// Sessions of which each waits for the next, and the last for the first; empty when there are
  /// none.
  List<String> circle() {
    return waits.stream()
        .map(wait -> circle(List.of(wait.session())))
        .filter(circle -> !circle.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /// @param path sessions of which each waits for the next; none is in it twice
  private List<String> circle(List<String> path) {
    for (LockSnapshot.Wait wait : waits) {
      if (wait.session().equals(path.getLast())) {
        int known = path.indexOf(wait.by());
        List<String> longer = new ArrayList<>(path);
        longer.add(wait.by());
        List<String> circle = known >= 0 ? path.subList(known, path.size()) : circle(longer);
        if (!circle.isEmpty()) {
          return circle;
        }
      }
    }
    return List.of();
  }
}
