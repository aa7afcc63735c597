package dev.faultline.sim.scheduler;

import dev.faultline.sim.metering.Meter;

/// Renews the step budget in each simulated minute while faults last, because a long outage forces
/// a correct strategy to retry for just as long.
///
/// Unused steps do not accumulate, so an endless loop stops as quickly in a long run as in a short
/// one.
final class StepBudgetRenewal {
  private static final long MINUTE_MICROS = 60_000_000;
  private static final int MAX_BUDGETS = 5;

  /// The largest budget of a built-in exercise. The runner's processor time limit allows for it.
  private static final long MAX_STEPS = 100_000_000;

  private final long stepBudget;
  private final long untilMicros;
  private long nextMicros = MINUTE_MICROS;

  StepBudgetRenewal(long stepBudget, long untilMicros) {
    this.stepBudget = stepBudget;
    this.untilMicros = untilMicros;
  }

  /// The most steps that a run can use with all renewals.
  static long maxSteps(long stepBudget) {
    return stepBudget >= MAX_STEPS ? stepBudget : Math.min(MAX_BUDGETS * stepBudget, MAX_STEPS);
  }

  void beforeCallback(long nowMicros) {
    if (nowMicros >= nextMicros && nextMicros <= untilMicros) {
      nextMicros = (nowMicros / MINUTE_MICROS + 1) * MINUTE_MICROS;
      Meter.raiseBudget(stepBudget + Math.min(Meter.used(), maxSteps(stepBudget) - stepBudget));
    }
  }
}
