package dev.faultline.sim.adversary;

import dev.faultline.sim.Chance;
import dev.faultline.sim.Onlooker;
import dev.faultline.sim.Outcome;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RunLimits;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Setting;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Makes the runs of one hunt, counts what they cost, and knows when it is over.
final class Chase {

  /// So many metered steps take about as long as an event. Whoever takes more for each is tried
  /// less.
  private static final int STEPS_AN_EVENT = 250;

  private final String role;
  private final Hunt.Runs runs;
  private final Hunt.Runs plain;
  private final long stepBudget;
  private final int mostEvents;
  private Outcome outcome = new Outcome.Passed();
  private @Nullable Plan last;
  private long lastSeed;
  private long spent;
  private int made;
  private long events;
  private long maxSteps;
  private long digest;

  Chase(String role, Hunt.Runs runs, Hunt.Runs plain, long stepBudget, int mostEvents) {
    this.role = role;
    this.runs = runs;
    this.plain = plain;
    this.stepBudget = stepBudget;
    this.mostEvents = mostEvents;
  }

  /// Makes a run whose failure counts, if the engine's own strategy survives it.
  ///
  /// @param onlooker who pulls no lever
  RunResult judge(Plan plan, long seed, @Nullable Onlooker onlooker) {
    RunResult result = run(plan, seed, onlooker);
    if (isFailure(result) && !isFailure(plain.run(setting(plan, seed), options(null)))) {
      outcome = result.outcome();
    }
    return result;
  }

  /// Whether a run fails that `onlooker` has a hand in. That counts for nothing yet.
  boolean fails(Plan plan, long seed, Onlooker onlooker) {
    return isFailure(run(plan, seed, onlooker));
  }

  /// In events.
  long spent() {
    return spent;
  }

  /// Whether a run may take as long as dozens of others.
  boolean hasTime() {
    return mostEvents > Hunt.EVENTS;
  }

  boolean isOver() {
    return spent >= mostEvents || !(outcome instanceof Outcome.Passed);
  }

  Hunt.Found found() {
    return new Hunt.Found(
        outcome, digest, made, events, maxSteps, Objects.requireNonNull(last), lastSeed);
  }

  private RunResult run(Plan plan, long seed, @Nullable Onlooker onlooker) {
    RunResult result = runs.run(setting(plan, seed), options(onlooker));
    last = plan;
    lastSeed = seed;
    made++;
    events += result.events();
    spent += Math.max(result.events(), result.steps() / STEPS_AN_EVENT);
    maxSteps = Math.max(maxSteps, result.steps());
    digest = Long.rotateLeft(digest, 7) * 0x9E3779B97F4A7C15L + result.digest();
    return result;
  }

  /// A long run is cut short, at the latest after half of its hunt; its liveness is not judged.
  private RunOptions options(@Nullable Onlooker onlooker) {
    return new RunOptions(
        stepBudget, false, Math.min(RunLimits.MAX_FUZZED_EVENTS, mostEvents / 2), onlooker);
  }

  private Setting setting(Plan plan, long seed) {
    return new Setting(role, Hunt.FAMILY, plan, Chance.ofSeed(seed));
  }

  private static boolean isFailure(RunResult result) {
    return switch (result.outcome()) {
      case Outcome.Broken _, Outcome.Stopped _ -> true;
      case Outcome.Passed _, Outcome.Inconclusive _ -> false;
    };
  }
}
