package dev.faultline.sim;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The SPI that every engine implements: a simulated system in which strategies run.
///
/// `engine: consensus` in an exercise resolves by name to `dev.faultline.engine.consensus
/// .ConsensusEngine`, which has a public constructor without parameters; see {@link
/// Engines#named(String)}.
public interface Engine {

  /// The name under which it is found, such as `consensus`.
  String name();

  /// Incremented by every change that can affect a trace or a verdict.
  int version();

  /// The strategy interfaces that can be put under test here.
  List<Role> roles();

  /// The plan that `seed` picks from a family.
  ///
  /// @throws IllegalArgumentException when there is no such role or family
  Plan plan(String role, String family, long seed);

  /// The cluster (nodes, clients and checker) for one run of `plan`.
  ///
  /// @throws IllegalArgumentException when there is no such role, or the plan is not one of its own
  Cluster cluster(String role, Plan plan, Strategy strategy);

  /// The engine's reference strategy, used when there is no learner code and for warm-up.
  ///
  /// @throws IllegalArgumentException when there is no such role
  Strategy plain(String role);

  /// The strategy whose class is `type`; empty if that is simply its constructor without
  /// parameters.
  ///
  /// @param classes all classes of the submission
  default Optional<Strategy> strategy(Class<?> type, List<Class<?>> classes)
      throws ReflectiveOperationException {
    return Optional.empty();
  }

  /// The presets of the interactive panel, simplest first; empty if the engine has no panel.
  default List<Preset> presets() {
    return List.of();
  }

  /// The presets that a panel for `role` lists: all, unless the engine's roles have little in
  /// common.
  default List<Preset> presets(String role) {
    return presets();
  }

  /// The preset of this name.
  default Optional<Preset> preset(String name) {
    return presets().stream().filter(preset -> preset.name().equals(name)).findFirst();
  }

  /// The manual actions that the panels of `role` show first.
  default PanelControls controls(String role) {
    return PanelControls.MESSAGES;
  }

  /// The manual requests allowed in a run of `plan`, and the nodes that accept them. It excludes
  /// one-time requests that the plan already makes.
  default ManualRequests manualRequests(String role, Plan plan) {
    return ManualRequests.like(presets(), role, plan);
  }

  /// The nodes whose action `request` is, as selectors of a [Topology]. A panel offers it only at
  /// those nodes; if there are none, at every node that accepts requests. Links are not affected.
  default List<String> actors(String role, String request) {
    return List.of();
  }

  /// Whether a visitor may send `node` the request `request`, which they typed and no preset lists.
  default boolean acceptsTypedRequest(int node, String request) {
    return false;
  }

  /// The manual power cuts for `role`, limited to those that correct strategies survive. Empty if
  /// its panels offer none. A preset's `plan` may allow more, to demonstrate their effect.
  default List<PowerCutMode> powerCuts(String role, Plan plan) {
    return List.of();
  }

  /// The validity check for the plans of `role`; empty if the role promises nothing about them.
  default Optional<PlanCheck> planCheck(String role) {
    return Optional.empty();
  }

  /// How a recorded trace of this engine is shown.
  View view(Trace trace);

  /// A text that is in no bundle. It is shown as it is, and is not a message pattern.
  default Optional<String> plainText(String key, Locale locale) {
    return Optional.empty();
  }

  /// A text of an exercise's author, which replaces that of a bundle. It is not a message pattern.
  default Optional<String> authorText(String key, Locale locale) {
    return Optional.empty();
  }

  /// Runs `scenario` once, on the calling thread.
  ///
  /// @throws IllegalArgumentException when the scenario names an unknown role or family
  default RunResult run(Scenario scenario, Strategy strategy, RunOptions options) {
    Plan plan = plan(scenario.role(), scenario.family(), scenario.seed());
    RandomSource random = RandomSource.ofSeed(scenario.seed());
    return run(new RunSpec(scenario.role(), scenario.family(), plan, random), strategy, options);
  }

  /// Runs `spec` once, on the calling thread.
  default RunResult run(RunSpec spec, Strategy strategy, RunOptions options) {
    return Simulator.INSTANCE.run(this, spec, strategy, options);
  }

  /// Runs `spec` if its plan passes the role's [#planCheck]; otherwise the outcome is inconclusive.
  /// Every graded run goes through here, whether a family generated its plan, the fuzzer mutated it
  /// or the shrinker reduced it. Panels and saved links use [#run], which accepts any plan.
  default RunResult runIfValid(RunSpec spec, Strategy strategy, RunOptions options) {
    Plan plan = spec.plan();
    Optional<String> violation = planCheck(spec.role()).flatMap(check -> check.violation(plan));
    if (violation.isEmpty()) {
      return run(spec, strategy, options);
    }
    RunOutcome invalid =
        new RunOutcome.Inconclusive(Sentence.of("inconclusive.plan", violation.get()));
    // The fuzzer and the shrinker bound their work in events, so a rejected plan must cost some.
    return new RunResult(invalid, 0, 1L + plan.operations().size(), 0, 0, 0, null);
  }

  /// What the state view says in place of the transcript's sentences, by event index. A sentence
  /// without text leaves its event out.
  default Map<Integer, Sentence> captions(Trace trace) {
    return Collections.emptyMap();
  }
}
