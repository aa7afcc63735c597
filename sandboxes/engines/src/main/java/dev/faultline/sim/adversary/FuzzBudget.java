package dev.faultline.sim.adversary;

import dev.faultline.sim.Meter;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RunListener;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.replay.Shrinker;
import dev.faultline.sim.scheduler.RunLimits;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Executes the runs of one fuzzing session, counts their cost, and decides when the session ends.
final class FuzzBudget {

  /// So many metered steps take about as long as an event. Whoever takes more for each is tried
  /// less.
  private static final int STEPS_AN_EVENT = 250;

  /// The most events of a limit scenario's run in the extended check.
  private static final int LONG_STRESS_EVENTS = 100_000;

  private final String role;
  private final Fuzzer.Runs runs;
  private final Fuzzer.Runs plain;
  private final long stepBudget;
  private final int mostEvents;
  private RunOutcome outcome = new RunOutcome.Passed();
  private @Nullable Plan last;
  private long lastSeed;
  private @Nullable FailureThreshold threshold;
  private long spent;
  private int made;
  private long events;
  private long maxSteps;
  private long digest;

  /// The result of a limit scenario's run.
  enum Stress {
    PASSED,
    FAILED,
    /// The run shows nothing: it was invalid, or ran out of events, steps or memory.
    UNDECIDED
  }

  FuzzBudget(String role, Fuzzer.Runs runs, Fuzzer.Runs plain, long stepBudget, int mostEvents) {
    this.role = role;
    this.runs = runs;
    this.plain = plain;
    this.stepBudget = stepBudget;
    this.mostEvents = mostEvents;
  }

  /// Makes a run whose failure counts, if the engine's own strategy survives it.
  ///
  /// @param listener who pulls no lever
  RunResult judge(Plan plan, long seed, @Nullable RunListener listener) {
    RunResult result = run(plan, seed, listener);
    if (isFailure(result) && !isFailure(plain.run(setting(plan, seed), options(null)))) {
      outcome = result.outcome();
    }
    return result;
  }

  /// Whether a run fails that `listener` has a hand in. That counts for nothing yet.
  boolean fails(Plan plan, long seed, RunListener listener) {
    return isFailure(run(plan, seed, listener));
  }

  /// Runs a limit scenario. Such a run is larger than the exercise's budgets were made for, so
  /// exhausting one of them is no failure. After a failure, only the same kind of failure counts.
  Stress stress(Plan plan, long seed, long mostSteps) {
    long steps = Math.min(stepBudget, mostSteps);
    RunOptions options = new RunOptions(steps, false, hasTime() ? LONG_STRESS_EVENTS : mostEvents);
    RunResult result = runs.run(setting(plan, seed), options);
    Meter.pause();
    boolean isExhausted =
        result.outcome() instanceof RunOutcome.Stopped stopped
            ? stopped.why() != RunOutcome.Why.THREW
            : isFailure(result) && Meter.isNearlySpent();
    count(result);
    // A run that ran out of memory reports no steps, and an invalid one no events.
    spent += isExhausted && result.steps() == 0 ? steps / STEPS_AN_EVENT : 1;
    if (result.outcome() instanceof RunOutcome.Passed && !result.isCutShort()) {
      return Stress.PASSED;
    }
    RunOptions forPlain = new RunOptions(stepBudget, false, LONG_STRESS_EVENTS);
    if (isExhausted
        || !isFailure(result)
        || (hasFailed() && !Shrinker.isSame(outcome, result.outcome()))
        || isFailure(plain.run(setting(plan, seed), forPlain))) {
      return Stress.UNDECIDED;
    }
    outcome = result.outcome();
    last = plan;
    lastSeed = seed;
    return Stress.FAILED;
  }

  void failsFrom(FailureThreshold found) {
    threshold = found;
  }

  boolean hasFailed() {
    return !(outcome instanceof RunOutcome.Passed);
  }

  /// In events.
  long spent() {
    return spent;
  }

  /// Whether a run may take as long as dozens of others.
  boolean hasTime() {
    return mostEvents > Fuzzer.EVENTS;
  }

  boolean isOver() {
    return spent >= mostEvents || hasFailed();
  }

  Fuzzer.Found found() {
    return new Fuzzer.Found(
        outcome, digest, made, events, maxSteps, Objects.requireNonNull(last), lastSeed, threshold);
  }

  private RunResult run(Plan plan, long seed, @Nullable RunListener listener) {
    RunResult result = runs.run(setting(plan, seed), options(listener));
    last = plan;
    lastSeed = seed;
    maxSteps = Math.max(maxSteps, result.steps());
    count(result);
    return result;
  }

  private void count(RunResult result) {
    made++;
    events += result.events();
    spent += Math.max(result.events(), result.steps() / STEPS_AN_EVENT);
    digest = Long.rotateLeft(digest, 7) * 0x9E3779B97F4A7C15L + result.digest();
  }

  /// A long run is cut short, at the latest after half of its hunt; its liveness is not judged.
  private RunOptions options(@Nullable RunListener listener) {
    return new RunOptions(
        stepBudget, false, Math.min(RunLimits.MAX_FUZZED_EVENTS, mostEvents / 2), listener);
  }

  private RunSpec setting(Plan plan, long seed) {
    return new RunSpec(role, Fuzzer.FAMILY, plan, RandomSource.ofSeed(seed));
  }

  private static boolean isFailure(RunResult result) {
    return switch (result.outcome()) {
      case RunOutcome.Broken _, RunOutcome.Stopped _ -> true;
      case RunOutcome.Passed _, RunOutcome.Inconclusive _ -> false;
    };
  }
}
