package dev.faultline.runner;

import dev.faultline.runner.OutputCapture.Captured;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.Trace;
import dev.faultline.sim.adversary.FailureThreshold;
import dev.faultline.sim.adversary.Fuzzer;
import dev.faultline.sim.adversary.SimplestFailureSearch;
import dev.faultline.sim.replay.Shrinker;
import dev.faultline.sim.trace.TraceJson;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Turns a failure into the run that the learner sees: shrunk, with its trace and its output. All
/// work is counted in steps and events. When they run out, the smallest run so far is shown.
///
/// @param writesBefore [OutputCapture#writes] at the start of the job
record FailingRunRecorder(
    GradingJob job, FuzzJobRunner.Runs runs, FuzzJobRunner hunts, long writesBefore) {
  private static final long MAX_SHRINKING_STEPS = 20_000_000;

  private static final long REHEARSED_SHRINKING_STEPS = 1_000_000;

  /// Little can be removed from a run whose size has been bisected, and the checker's work on it is
  /// not metered. Shrinking it may cost as much as this many such runs.
  private static final int BISECTED_SHRINKING_RUNS = 24;

  private static final long MIN_SHRINKING_STEPS = 200_000;

  /// A failing run.
  ///
  /// @param threshold the size from which its scenario fails; null if there is none
  record Failure(
      GradingJob.Family family, Plan plan, long seed, @Nullable FailureThreshold threshold) {}

  /// What is shown of it.
  record Shown(String traceJson, RunOutcome outcome, String output) {}

  /// Repeats the failing run with its trace.
  RunResult replay(Failure failure, Strategy strategy) {
    RunSpec setting =
        new RunSpec(
            job.role(), failure.family().id(), failure.plan(), RandomSource.ofSeed(failure.seed()));
    return run(setting, strategy, true);
  }

  /// Empty if even the shrunk run is too long to be shown.
  ///
  /// @param whole the result of [#replay]
  Optional<Shown> record(
      Failure failure, Captured<RunResult> whole, Strategy strategy, boolean isRehearsal) {
    Shrinker.Shrunk shrunk = shrink(failure, whole.result(), strategy, isRehearsal).orElse(null);
    String json = shrunk == null ? "" : TraceJson.write(shrunk);
    if (shrunk != null && GradingJobRunner.isShort(json)) {
      RunOutcome outcome = withThreshold(failure, shrunk.replay().plan(), shrunk.result());
      return Optional.of(new Shown(json, outcome, outputOf(shrunk.replay().setting(), strategy)));
    }
    return Optional.ofNullable(whole.result().trace())
        .map(TraceJson::write)
        .filter(GradingJobRunner::isShort)
        .map(it ->
            new Shown(it, withThreshold(failure, failure.plan(), whole.result()), whole.output()));
  }

  private Optional<Shrinker.Shrunk> shrink(
      Failure failure, RunResult whole, Strategy strategy, boolean isRehearsal) {
    Shrinker.Runs shrinking = (setting, isRecorded) -> run(setting, strategy, isRecorded);
    boolean isBisected = failure.threshold() != null;
    long steps =
        isBisected
            ? Math.clamp(
                BISECTED_SHRINKING_RUNS * Shrinker.cost(whole),
                MIN_SHRINKING_STEPS,
                MAX_SHRINKING_STEPS / 2)
            : MAX_SHRINKING_STEPS;
    Optional<Shrinker.Shrunk> shrunk =
        new Shrinker(shrinking, isRehearsal ? REHEARSED_SHRINKING_STEPS : steps)
            .shrink(job.role(), failure.family().id(), failure.plan(), failure.seed());
    if (!failure.family().isHunted() || isRehearsal || isBisected) {
      return shrunk;
    }
    Shrinker further = new Shrinker(shrinking, MAX_SHRINKING_STEPS / 2);
    LongFunction<Fuzzer.Found> hunt = other -> hunts.hunt(other, strategy, job.huntEvents());
    return shrunk.map(first -> SimplestFailureSearch.of(first, failure.seed(), hunt, further));
  }

  private static RunOutcome withThreshold(Failure failure, Plan plan, RunResult result) {
    FailureThreshold threshold = failure.threshold();
    Trace trace = result.trace();
    if (threshold == null || trace == null) {
      return result.outcome();
    }
    return switch (result.outcome()) {
      case RunOutcome.Broken(var property, var kind, int at, Sentence says) ->
          new RunOutcome.Broken(property, kind, at, threshold.appendTo(says, plan, trace));
      case RunOutcome.Stopped(var why, var handler, int at, Sentence says) ->
          new RunOutcome.Stopped(why, handler, at, threshold.appendTo(says, plan, trace));
      case RunOutcome.Passed _, RunOutcome.Inconclusive _ -> result.outcome();
    };
  }

  /// Repeats a run for its output, unless the strategy has never printed.
  private String outputOf(RunSpec setting, Strategy strategy) {
    return OutputCapture.writes() == writesBefore
        ? ""
        : OutputCapture.of(() -> run(setting, strategy, false)).output();
  }

  private RunResult run(RunSpec setting, Strategy strategy, boolean isRecorded) {
    return runs.run(setting, strategy, new RunOptions(job.stepBudget(), isRecorded));
  }
}
