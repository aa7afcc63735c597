package dev.faultline.runner;

import dev.faultline.runner.FailingRunRecorder.Failure;
import dev.faultline.sim.Fault;
import dev.faultline.sim.Property;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.adversary.FuzzFamily;
import dev.faultline.sim.adversary.Fuzzer;
import dev.faultline.sim.adversary.SimplestFailureSearch;
import dev.faultline.sim.replay.Shrinker;
import java.util.Optional;
import java.util.function.LongFunction;

/// Shrinks a failing run of a job. All work is counted in steps and events. When they run out, the
/// result is the smallest run so far.
record FailureShrinker(GradingJob job, FuzzJobRunner.Runs runs, FuzzJobRunner fuzzer) {

  private static final long MAX_SHRINKING_STEPS = 20_000_000;

  private static final long WARMUP_SHRINKING_STEPS = 1_000_000;

  /// Little can be removed from a run whose size has been bisected, and the checker's work on it is
  /// not metered. Shrinking it may cost as much as this many such runs.
  private static final int BISECTED_SHRINKING_RUNS = 24;

  private static final long MIN_SHRINKING_STEPS = 200_000;

  /// Empty if the run cannot be shrunk.
  Optional<Shrinker.ShrinkResult> shrink(
      Failure failure, RunResult original, Strategy strategy, boolean isWarmup) {
    Shrinker.Runs shrinking =
        (spec, isRecorded) ->
            unlessImpossible(
                runs.run(spec, strategy, new RunOptions(job.stepBudget(), isRecorded)),
                spec,
                failure.seed());
    boolean isBisected = failure.threshold() != null;
    long steps =
        isBisected
            ? Math.clamp(
                BISECTED_SHRINKING_RUNS * Shrinker.cost(original),
                MIN_SHRINKING_STEPS,
                MAX_SHRINKING_STEPS / 2)
            : MAX_SHRINKING_STEPS;
    Optional<Shrinker.ShrinkResult> shrunk =
        new Shrinker(shrinking, isWarmup ? WARMUP_SHRINKING_STEPS : steps)
            .shrink(
                job.role(),
                FuzzFamily.nameInRuns(failure.family().id()),
                failure.plan(),
                failure.seed());
    if (!failure.family().isFuzzed() || isWarmup || isBisected) {
      return shrunk;
    }
    Shrinker further = new Shrinker(shrinking, MAX_SHRINKING_STEPS / 2);
    LongFunction<Fuzzer.Result> fuzz =
        other -> fuzzer.fuzz(failure.family(), other, strategy, job.fuzzEvents());
    return shrunk.map(first -> SimplestFailureSearch.of(first, failure.seed(), fuzz, further));
  }

  /// Counts a liveness failure as a pass if a custom exercise's reference fails its plan too.
  /// Shrinking could otherwise keep a permanent failure, and remove the request that makes it
  /// survivable.
  private RunResult unlessImpossible(RunResult result, RunSpec spec, long seed) {
    boolean isImpossible =
        job.spec().isPresent()
            && result.outcome() instanceof RunOutcome.Broken broken
            && broken.kind() == Property.Kind.LIVENESS
            && spec.plan().faults().faults().stream()
                .map(it -> it instanceof Fault.Targeted targeted ? targeted.fault() : it)
                .anyMatch(Fault.FailStop.class::isInstance)
            && !fuzzer.referencePasses(
                new RunSpec(spec.role(), spec.family(), spec.plan(), RandomSource.ofSeed(seed)));
    return isImpossible
        ? new RunResult(new RunOutcome.Passed(), 0, result.events(), result.steps(), 0, 0, null)
        : result;
  }
}
