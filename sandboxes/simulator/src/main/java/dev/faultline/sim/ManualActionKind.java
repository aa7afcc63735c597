package dev.faultline.sim;

import java.util.EnumSet;
import java.util.Set;

/// The kinds of manual action that a user may be allowed to use.
public enum ManualActionKind {
  /// Loses messages.
  DROP,
  /// Duplicates messages.
  DUPLICATE,
  /// Holds messages, or delivers them immediately.
  HOLD,
  /// Delays messages.
  DELAY,
  /// Crashes and restarts nodes.
  CRASH,
  /// Creates and heals partitions.
  CUT,
  /// Sends client requests.
  ASK,
  /// Cuts the power within a step, where the engine has {@link Engine#powerCuts}. Restarting the
  /// node requires {@link #CRASH}.
  POWER;

  /// The kind of `action`.
  public static ManualActionKind of(ManualAction action) {
    return switch (action) {
      case ManualAction.Drop _ -> DROP;
      case ManualAction.Duplicate _ -> DUPLICATE;
      case ManualAction.Hold _, ManualAction.Deliver _ -> HOLD;
      case ManualAction.Delay _ -> DELAY;
      case ManualAction.Crash _, ManualAction.Restart _ -> CRASH;
      case ManualAction.PowerCut _ -> POWER;
      case ManualAction.Cut _, ManualAction.Heal _ -> CUT;
      case ManualAction.Ask _ -> ASK;
    };
  }

  /// The kinds that apply to `plan`: a single node has no messages and no links.
  public static Set<ManualActionKind> in(Plan plan) {
    return plan.nodeCount() == 1 ? EnumSet.of(CRASH, ASK, POWER) : all();
  }

  /// All kinds.
  public static Set<ManualActionKind> all() {
    return EnumSet.allOf(ManualActionKind.class);
  }
}
