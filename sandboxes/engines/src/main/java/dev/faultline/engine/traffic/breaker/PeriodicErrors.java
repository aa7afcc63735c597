package dev.faultline.engine.traffic.breaker;

import dev.faultline.sim.flow.CallOutcome;
import dev.faultline.sim.flow.TargetFaultSchedule;

/// Fails all of a service's calls except every nth. Random errors cannot replace this pattern: they
/// soon produce a streak of any length, which hides a breaker that counts only streaks.
final class PeriodicErrors {
  private final TargetFaultSchedule periods;
  private int calls;

  PeriodicErrors(TargetFaultSchedule periods) {
    this.periods = periods;
  }

  /// The outcome of the call whose work has just ended.
  CallOutcome next(long nowMicros) {
    int period = periods.amountAt(nowMicros);
    return period == 0 || ++calls % period == 0 ? CallOutcome.SERVED : CallOutcome.FAILED;
  }
}
