package dev.faultline.custom.run;

import dev.faultline.api.NodeProgram;
import dev.faultline.custom.ClientProtocol;
import dev.faultline.custom.CustomEngine;
import dev.faultline.custom.SpecDescription;
import dev.faultline.custom.spec.Specification;
import dev.faultline.sim.Cluster;
import dev.faultline.sim.Fault;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.Measurable;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Property;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.adversary.FuzzSpecFactory;
import dev.faultline.sim.adversary.fuzzer.Fuzzer;
import dev.faultline.sim.kit.ClusterBuilder;
import dev.faultline.sim.scheduler.DiscreteEventSimulator;
import dev.faultline.sim.scheduler.RunLimits;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// The engine that executes a *spec*, the author's code of a custom exercise. Every plan and every
/// run gets a new instance of the spec, so no state can pass between them. Its methods throw
/// [SpecException] if the spec has a mistake.
public final class SpecEngine extends CustomEngine implements Measurable {
  /// Stands in for a missing reference solution, and passes every run.
  private static final Strategy NO_REFERENCE = Object::new;

  private static final RunResult PASSED =
      new RunResult(new RunOutcome.Passed(), 0, 0, 0, 0, 0, null);

  private final Supplier<SpecDefinition> definitions;
  private final SpecFuzzing fuzzing;
  private final Strategy reference;

  private SpecEngine(
      String name,
      int version,
      Supplier<SpecDefinition> definitions,
      Strategy reference,
      Function<Locale, Map<String, String>> texts) {
    super(name, version, SpecDescriptionFactory.describe(definitions.get()), texts);
    this.definitions = definitions;
    this.reference = reference;
    fuzzing = new SpecFuzzing(definitions);
  }

  /// An engine for `spec`.
  ///
  /// @param reference a run that this solution fails too is not held against a strategy
  /// @param texts as for a [CustomEngine]
  public static SpecEngine of(
      String name,
      int version,
      Supplier<Specification> spec,
      Optional<Strategy> reference,
      Function<Locale, Map<String, String>> texts) {
    OperationCodecs codecs = new OperationCodecs();
    return new SpecEngine(
        name,
        version,
        () -> new SpecDefinition(spec, codecs),
        reference.orElse(NO_REFERENCE),
        texts);
  }

  SpecDefinition newDefinition() {
    return definitions.get();
  }

  @Override
  public Plan plan(String role, String family, long seed) {
    return definitions.get().scenarios.stream()
        .filter(it -> it.id().equals(family))
        .findFirst()
        .orElseThrow(() -> SpecException.here("missing", "scenario(\"" + family + "\")"))
        .plan(seed);
  }

  @Override
  public Strategy plain(String role) {
    return reference;
  }

  @Override
  public Optional<FuzzSpecFactory> fuzzSpecs(String role) {
    return Optional.of(
        new SpecLimits(fuzzing, (gapMicros, links) -> limits(fuzzing, gapMicros, links)));
  }

  /// Executes a [PromiseProbe].
  @Override
  public List<Long> measure(String role, Strategy strategy, List<Long> data) {
    return PromiseProbe.decode(data).run(this, role, strategy);
  }

  @Override
  public RunResult run(RunSpec run, Strategy strategy, RunOptions options) {
    return strategy.equals(NO_REFERENCE) ? PASSED : run(newDefinition(), run, strategy, options);
  }

  /// Executes `run` with the given instance of the spec, which must not have served another run.
  RunResult run(SpecDefinition spec, RunSpec run, Strategy strategy, RunOptions options) {
    if (!run.plan().sizes().equals(spec.sizes())) {
      throw SpecException.here("changed");
    }
    boolean isFuzzed = run.family().equals(Fuzzer.FAMILY);
    Plan plan = withDeadline(prepare(spec, run), spec);
    RunSpec adjusted = new RunSpec(run.role(), run.family(), plan, run.chance(), run.actions());
    SpecMonitor monitor = new SpecMonitor(spec, plan);
    // A lasting property must keep holding, so the run is extended to watch it. A panel's run is
    // not extended: it must stay short, and the user may inject a fault at any time.
    if (spec.finalChecks.stream().anyMatch(SpecDefinition.FinalCheck::isLasting)
        && plan.faults().heals()
        && run.actions().isEmpty()
        && presets().stream().noneMatch(it -> it.plan().equals(run.plan()))) {
      monitor.watchStability(isFuzzed, options.stepBudget());
    }
    try {
      return spec.caller.nodeNames.call(() ->
          DiscreteEventSimulator.run(
              this, adjusted, cluster(spec, monitor, strategy), options, spec.faults));
    } catch (SpecException e) {
      if (!isFuzzed || !spec.caller.ranOutGradually()) {
        throw e;
      }
      // The fuzzer made the run too long to check. It is charged like one of maximum length.
      return new RunResult(
          new RunOutcome.Inconclusive(e.reason()), 0, RunLimits.MAX_FUZZED_EVENTS, 0, 0, 0, null);
    }
  }

  /// Removes from `spec` the checks that do not apply to `run`, and returns its plan without the
  /// faults that are not permitted.
  private Plan prepare(SpecDefinition spec, RunSpec run) {
    Plan plan = run.plan();
    boolean isSafetyOnly =
        spec.scenarios.stream()
            .anyMatch(it -> it.faults.isSafetyOnly && it.id().equals(run.family()));
    if (run.family().equals(Fuzzer.FAMILY)) {
      PermittedFaults permitted = fuzzing.closestTo(plan.faults());
      plan = plan.with(permitted.restrict(plan.faults()));
      isSafetyOnly = permitted.isSafetyOnly;
    }
    if (isSafetyOnly) {
      spec.finalChecks.removeIf(it -> it.property().kind() == Property.Kind.LIVENESS);
    }
    // In a panel, the user can hold a message for any length of time, so no reply is overdue.
    if (isSafetyOnly || !run.actions().isEmpty()) {
      spec.availability.clear();
    }
    spec.scenarios.stream()
        .filter(it -> it.id().equals(run.family()))
        .forEach(ScenarioDefinition::selectChecks);
    spec.byzantine.select(plan.faults());
    spec.faults.prepare(run);
    spec.budgets.select(run, presets());
    return plan;
  }

  /// Ends `plan` two deadlines after its last delayed message can arrive.
  private static Plan withDeadline(Plan plan, SpecDefinition spec) {
    FaultPlan faults = plan.faults();
    long delay = faults.network().lateMicros();
    long slowness = 0;
    for (Fault fault : faults.faults()) {
      if (fault instanceof Fault.Hold delayed) {
        delay = Math.max(delay, delayed.extraMicros());
      }
      slowness += fault instanceof Fault.Gray gray ? gray.extraMicros() : 0;
    }
    return plan.with(
        new FaultPlan(
            faults.network(),
            faults.faults(),
            faults.healMicros(),
            plan.quietMicros()
                + delay
                + slowness
                + 2 * spec.deadlineMicros
                + spec.budgets.extensionMicros(plan)));
  }

  private static Cluster cluster(SpecDefinition spec, SpecMonitor monitor, Strategy strategy) {
    ClusterBuilder cluster =
        ClusterBuilder.ofOperations(
            monitor,
            request ->
                spec.caller.get(() ->
                    spec.nodes.get(request.node()).servers == null
                        ? new ClientProtocol.LocalCall(spec.codecs.parse(request.what()))
                        : spec.codecs.parseForClient(request.what())));
    for (NodeGroup group : spec.groups) {
      NodeGroup servers = group.servers;
      for (int node : group.indices) {
        Supplier<NodeProgram> program =
            () ->
                servers == null
                    ? new HostedNode(spec, monitor, node, strategy)
                    : new SequentialClient(
                        monitor,
                        servers.indices,
                        node - group.indices.getFirst(),
                        spec.faults.maxLatencyMicros());
        if (spec.isLearner(node)) {
          cluster.testing(group.name(node), program);
        } else {
          cluster.with(group.name(node), program);
        }
      }
    }
    return cluster;
  }

  /// Runs the reference in each scenario, here and in `twin`, which has separately loaded classes.
  /// This finds most mistakes of a spec when it is loaded.
  public void checkAgainst(SpecEngine twin, long stepBudget) {
    if (!description().equals(twin.description())) {
      throw SpecException.here("nondeterministic", "define");
    }
    SpecException.checkRange(
        "presets (characters)", description().encode().length(), 1, SpecDescription.MAX_CHARACTERS);
    for (SpecDescription.Family family : description().scenarios()) {
      Scenario scenario = new Scenario(ROLE, family.id(), 1);
      RunOptions options = new RunOptions(stepBudget, false);
      RunResult result = run(scenario, reference, options);
      if (!result.equals(twin.run(scenario, twin.reference, options))) {
        throw SpecException.here("nondeterministic", family.id());
      }
      if (!reference.equals(NO_REFERENCE) && result.outcome() instanceof RunOutcome.Passed) {
        definitions.get().budgets.checkAllMeasured(family.id(), result.measurements());
      }
    }
  }
}
