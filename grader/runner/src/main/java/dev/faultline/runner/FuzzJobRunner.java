package dev.faultline.runner;

import dev.faultline.sim.CanarySeeds;
import dev.faultline.sim.Engine;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.adversary.Fuzzer;
import dev.faultline.sim.adversary.ValueDictionary;
import java.util.HashMap;
import java.util.Map;

/// Runs the fuzzer against one strategy. Hunts with visible seeds are the same under all secrets,
/// so a job of many makes them once.
final class FuzzJobRunner {

  /// So many events are enough to warm up with, and to see whether a hunt comes out the same again.
  static final int FEW_EVENTS = 4_000;

  private final GradingJob job;
  private final Engine engine;
  private final Runs runs;
  private final ValueDictionary dictionary;
  private final Map<Long, Fuzzer.Found> visible = new HashMap<>();

  /// Makes a run of a strategy, and turns into an outcome whatever stops it.
  interface Runs {
    RunResult run(RunSpec setting, Strategy strategy, RunOptions options);
  }

  FuzzJobRunner(GradingJob job, Engine engine, Runs runs) {
    this.job = job;
    this.engine = engine;
    this.runs = runs;
    dictionary =
        new ValueDictionary(
            job.classes().stream().flatMap(file -> file.probes().constants().stream()).toList());
  }

  /// Makes hunt `run` of `family`.
  Fuzzer.Found hunt(GradingJob.Family family, int run, Strategy strategy) {
    long seed = family.seed(run);
    if (CanarySeeds.isOne(seed)) {
      return caught(hunt(seed, strategy, FEW_EVENTS));
    }
    return family.isHidden(run)
        ? hunt(seed, strategy, job.huntEvents())
        : visible.computeIfAbsent(seed, _ -> hunt(seed, strategy, job.huntEvents()));
  }

  /// Hunts for so many events, or until something breaks.
  ///
  /// @throws IllegalArgumentException when the adversary can do nothing to the role
  Fuzzer.Found hunt(long seed, Strategy strategy, int events) {
    Strategy plain = engine.plain(job.role());
    return new Fuzzer(
            engine,
            job.role(),
            (setting, options) -> runs.run(setting, strategy, options),
            (setting, options) -> runs.run(setting, plain, options),
            job.stepBudget())
        .hunt(seed, events, dictionary);
  }

  /// That nothing was found, for people. How much was tried is not told: most of it is hidden.
  static Sentence says() {
    return Sentence.of("adversary.held");
  }

  /// As a canary has to end, whatever the strategy does.
  private static Fuzzer.Found caught(Fuzzer.Found found) {
    RunResult run = new RunResult(new RunOutcome.Passed(), 0, found.events(), 0, 0, 0, null);
    return new Fuzzer.Found(
        CanarySeeds.broken(run).outcome(),
        found.digest(),
        found.runs(),
        found.events(),
        found.maxSteps(),
        found.last(),
        found.seed());
  }
}
