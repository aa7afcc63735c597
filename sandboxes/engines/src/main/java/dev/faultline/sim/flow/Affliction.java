package dev.faultline.sim.flow;

import java.util.List;

/// The troubles of one kind that strike one target.
public final class Affliction {

  private final Trouble[] troubles;
  private final int count;

  Affliction(List<Trouble> all, Trouble.Kind kind, int target) {
    troubles = new Trouble[all.size()];
    int found = 0;
    for (int i = 0; i < troubles.length; i++) {
      Trouble trouble = all.get(i);
      if (trouble.target() == target && trouble.kind().equals(kind.id())) {
        troubles[found++] = trouble;
      }
    }
    count = found;
  }

  /// How hard the worst of them strikes at a time; 0 where none does.
  public int amountAt(long micros) {
    int worst = 0;
    for (int i = 0; i < count; i++) {
      Trouble trouble = troubles[i];
      if (trouble.fromMicros() <= micros && micros < trouble.untilMicros()) {
        worst = Math.max(worst, trouble.amount());
      }
    }
    return worst;
  }
}
