package dev.faultline.sim;

import java.util.EnumSet;
import java.util.Set;

/// The kinds of manual action that a role's panels show first. A link may do whatever its preset
/// allows.
public enum PanelControls {
  /// All actions, with message actions first.
  MESSAGES,

  /// All actions, with partitions first.
  PARTITIONS,

  /// For shared memory, which has no loss, duplication, partitions or syncs.
  MEMORY,
  /// HTTP requests, in a network tab where they can be edited and resent. No partitions.
  HTTP,

  /// For a service, whose run is a table of steps. The reader chooses which waiting call goes next.
  STEPS;

  /// The subset of `allowed` to show.
  public Set<ManualActionKind> of(Set<ManualActionKind> allowed) {
    Set<ManualActionKind> kinds =
        this == MEMORY
            ? EnumSet.of(
                ManualActionKind.HOLD,
                ManualActionKind.DELAY,
                ManualActionKind.CRASH,
                ManualActionKind.ASK)
            : ManualActionKind.all();
    kinds.retainAll(allowed);
    if (this == HTTP) {
      kinds.remove(ManualActionKind.CUT);
    }
    return kinds;
  }
}
