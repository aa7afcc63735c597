package dev.faultline.sim.trial;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.Trace;
import dev.faultline.sim.replay.ReplayableRun;
import dev.faultline.sim.search.CounterexampleTrace;
import dev.faultline.sim.search.ModelCheckLimits;
import dev.faultline.sim.search.ModelCheckResult;
import dev.faultline.sim.search.ModelCheckTarget;
import dev.faultline.sim.search.ModelCheckable;
import dev.faultline.sim.search.checker.ModelChecker;
import java.util.Locale;

/// Repeats a failing run from the site on a learner's own machine. As in a [Trial], the strategy is
/// not metered. Downloaded tests call this class.
///
/// @param engine its name
/// @param stepBudget as {@link RunOptions} takes it
public record LocalReplay(String engine, long stepBudget, Strategy strategy, Locale locale) {

  /// The result of a replay.
  ///
  /// @param report the failure and its steps; empty if every property held
  /// @param isConclusive false if the run does not apply to this strategy, which for example never
  ///   reaches the write at which a node must crash
  public record ReplayReport(String report, boolean isConclusive) {}

  /// Executes a recorded run.
  ///
  /// @param parts together an encoded [ReplayableRun]; whitespace is ignored
  public ReplayReport replay(String... parts) {
    RunSpec spec = ReplayableRun.decode(String.join("", parts).replaceAll("\\s", "")).spec();
    return report(Engines.named(engine).run(spec, strategy, new RunOptions(stepBudget, true)));
  }

  /// Repeats a model check, whose counterexamples have no recording. The search is deterministic,
  /// so it finds the same one.
  public ReplayReport modelCheck(String role, String family, int maxStates) {
    Engine target = Engines.named(engine);
    ModelCheckLimits limits =
        ModelCheckLimits.SMALL
            .withStates(maxStates)
            .withSteps(ModelCheckLimits.SMALL.steps(), stepBudget);
    ModelCheckTarget model = ModelCheckable.world(target, role, family).orElseThrow().of(strategy);
    if (!(new ModelChecker(model, limits).explore() instanceof ModelCheckResult.Broken found)) {
      return new ReplayReport("", /* isConclusive= */ true);
    }
    CounterexampleTrace path = found.trace();
    Trace trace =
        new Trace(
            Trace.FORMAT, engine, target.version(), role, family, path.nodes(), path.events(), 0);
    return report(new RunResult(found.outcome(), 0, 0, 0, 0, 0, trace));
  }

  private ReplayReport report(RunResult result) {
    return new ReplayReport(
        Trial.describe(engine, result, locale)
            .map(it -> it.says() + "\n\n" + String.join("\n", it.steps()) + "\n")
            .orElse(""),
        !(result.outcome() instanceof RunOutcome.Inconclusive));
  }
}
