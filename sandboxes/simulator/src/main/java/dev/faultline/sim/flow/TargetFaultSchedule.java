package dev.faultline.sim.flow;

import java.util.List;

/// The faults of one kind that affect one target.
public final class TargetFaultSchedule {

  private final FlowFault[] faults;
  private final int count;

  TargetFaultSchedule(List<FlowFault> all, FlowFault.Kind kind, int target) {
    faults = new FlowFault[all.size()];
    int found = 0;
    for (int i = 0; i < faults.length; i++) {
      FlowFault fault = all.get(i);
      if (fault.target() == target && fault.kind().equals(kind.id())) {
        faults[found++] = fault;
      }
    }
    count = found;
  }

  /// The highest amount of the faults active at a time, or 0.
  public int amountAt(long micros) {
    int worst = 0;
    for (int i = 0; i < count; i++) {
      FlowFault fault = faults[i];
      if (fault.fromMicros() <= micros && micros < fault.untilMicros()) {
        worst = Math.max(worst, fault.amount());
      }
    }
    return worst;
  }
}
