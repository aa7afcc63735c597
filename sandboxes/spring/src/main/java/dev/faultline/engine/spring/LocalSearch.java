package dev.faultline.engine.spring;

import dev.faultline.sim.Engine;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.replay.Shrinker;
import dev.faultline.sim.trial.Trial;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.LongStream;

/// The grader's search on a learner's own machine. Downloaded tests call this class.
///
/// @param service from [LocalService]
/// @param stepBudget as [RunOptions] takes it
public record LocalSearch(
    Engine engine, String role, long stepBudget, Strategy service, Locale locale) {

  private static final long MAX_SHRINKING_STEPS = 20_000_000;

  /// Runs the schedules of `family`: those of the `visible` seeds, and then `more` others.
  ///
  /// @return the first failure, shrunk and with its steps; empty if every run passed
  public Optional<String> failure(String family, int more, long... visible) {
    return LongStream.concat(LongStream.of(visible), LongStream.range(0, more))
        .mapToObj(seed -> new Scenario(role, family, seed))
        .filter(it -> !(run(it, /* isRecorded= */ false).outcome() instanceof RunOutcome.Passed))
        .findFirst()
        .map(this::report);
  }

  private String report(Scenario failing) {
    Shrinker shrinker =
        new Shrinker(
            (spec, recorded) -> engine.run(spec, service, new RunOptions(stepBudget, recorded)),
            MAX_SHRINKING_STEPS);
    RunResult result =
        shrinker
            .shrink(
                role,
                failing.family(),
                engine.plan(role, failing.family(), failing.seed()),
                failing.seed())
            .map(Shrinker.ShrinkResult::result)
            .orElseGet(() -> run(failing, /* isRecorded= */ true));
    return Trial.describe(engine.name(), result, locale)
        .map(it -> it.says() + "\n\n" + String.join("\n", it.steps()) + "\n")
        .orElseThrow(() ->
            new IllegalStateException(
                failing + " failed once, and then passed; the service is not deterministic"));
  }

  private RunResult run(Scenario scenario, boolean isRecorded) {
    return engine.run(scenario, service, new RunOptions(stepBudget, isRecorded));
  }
}
