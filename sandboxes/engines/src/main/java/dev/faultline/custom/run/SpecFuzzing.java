package dev.faultline.custom.run;

import dev.faultline.custom.FaultKind;
import dev.faultline.sim.Fault;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.PctSchedule;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.FuzzSpec;
import dev.faultline.sim.adversary.FuzzSpecFactory;
import dev.faultline.sim.adversary.ValueDictionary;
import dev.faultline.sim.kit.PlanBuilder;
import dev.faultline.sim.kit.WorkloadLimits;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Derives the fuzzer's workloads and faults from a spec.
final class SpecFuzzing implements FuzzSpecFactory {
  private static final int MAX_REQUESTS = 24;
  private static final int TYPICAL_REQUESTS = 8;

  private final Supplier<SpecDefinition> definitions;
  private final SpecDefinition declared;
  private final Set<FaultKind> permitted = EnumSet.noneOf(FaultKind.class);
  private final List<Integer> crashable;

  /// @param definitions creates new instances of the spec
  SpecFuzzing(Supplier<SpecDefinition> definitions) {
    this.definitions = definitions;
    declared = definitions.get();
    declared.scenarios.forEach(it -> permitted.addAll(it.faults));
    crashable =
        declared.scenarios.stream().flatMap(it -> it.crashable.stream()).distinct().toList();
  }

  @Override
  public FuzzSpec draw(SeededRandom random) {
    return new RandomWorkload(random);
  }

  /// The messages that limit scenarios lose and delay. Those of a local call are unknown, so its
  /// link serves only for outages.
  List<WorkloadLimits.Link> links() {
    List<WorkloadLimits.Link> links = new ArrayList<>();
    for (NodeGroup callers :
        declared.operations.stream().map(OperationType::callers).distinct().toList()) {
      for (int caller : callers.indices) {
        int peer =
            callers.servers == null
                ? (caller + 1) % declared.nodes.size()
                : callers.servers.indices.get(
                    (caller - callers.indices.getFirst()) % callers.servers.indices.size());
        links.add(new WorkloadLimits.Link("Request", caller, peer));
        links.add(new WorkloadLimits.Link("Reply", peer, caller));
      }
    }
    return links;
  }

  /// A plan whose generators draw the strategy's constants and edge values, within their own
  /// ranges.
  Plan edgeValues(SeededRandom random, ValueDictionary dictionary) {
    SpecDefinition spec = definitions.get();
    PlanBuilder plan = new PlanBuilder(spec.sizes(), FuzzSpec.DEFAULT_NETWORK);
    RandomGenerator values = new EdgeValues(random, dictionary);
    for (int i = 1; i <= TYPICAL_REQUESTS; i++) {
      plan.request(spec.generate(spec.operations, 10 * PlanBuilder.MILLI * i, random, values));
    }
    return plan.build(plan.lastRequestMicros() + 1, spec.deadlineMicros);
  }

  /// `plan` without the faults that no scenario permits. The fuzzer's tactics assume that all
  /// network faults are permitted.
  FaultPlan restrict(FaultPlan plan) {
    NetworkModel old = plan.network();
    boolean delays = permitted.contains(FaultKind.DELAYS);
    NetworkModel network =
        new NetworkModel(
            old.minDelayMicros(),
            old.maxDelayMicros(),
            permitted.contains(FaultKind.LOSS) ? old.lossRatio() : 0,
            permitted.contains(FaultKind.DUPLICATION) ? old.duplicateRatio() : 0,
            delays ? old.overtakeRatio() : 0,
            delays ? old.lateRatio() : 0,
            delays ? old.lateMicros() : 0,
            delays ? old.priorities() : PctSchedule.NONE);
    return new FaultPlan(
        network,
        plan.faults().stream().filter(this::permits).toList(),
        plan.healMicros(),
        plan.endMicros());
  }

  private boolean permits(Fault fault) {
    return switch (fault) {
      case Fault.Lose _ -> permitted.contains(FaultKind.LOSS);
      case Fault.Cut _, Fault.Partition _ ->
          permitted.contains(FaultKind.LOSS) || permitted.contains(FaultKind.PARTITIONS);
      case Fault.Hold _, Fault.Gray _ -> permitted.contains(FaultKind.DELAYS);
      case Fault.Crash crash -> crashable.contains(crash.node());
      case Fault.CrashAtIo crash -> crashable.contains(crash.node());
      case Fault.Kill kill -> crashable.contains(kill.node());
      case Fault.Skew _, Fault.LoseWrites _ -> true;
      case Fault.Jump _, Fault.TearPut _ -> false;
    };
  }

  private final class RandomWorkload implements FuzzSpec {
    private final SeededRandom random;

    /// Created on demand, because many drawn workloads are never used.
    private @Nullable SpecDefinition spec;

    RandomWorkload(SeededRandom random) {
      this.random = random;
    }

    @Override
    public Operation ask(long atMicros) {
      if (spec == null) {
        spec = definitions.get();
      }
      return spec.generate(spec.operations, atMicros, random, random);
    }

    @Override
    public List<Integer> sizes() {
      return declared.sizes();
    }

    @Override
    public int mostAsked() {
      return MAX_REQUESTS;
    }

    @Override
    public int usuallyAsked() {
      return TYPICAL_REQUESTS;
    }

    @Override
    public boolean isAskedAgain() {
      return true;
    }

    @Override
    public List<Integer> mortal() {
      return crashable;
    }

    @Override
    public List<Fault> clocks(SeededRandom source) {
      return ScenarioDefinition.clocks(
          source,
          declared.nodes.size(),
          declared.scenarios.stream().mapToLong(it -> it.skewMicros).max().orElse(0));
    }

    @Override
    public long patienceMicros() {
      return 2 * declared.deadlineMicros;
    }
  }

  /// Not a record, whose `hashCode` would expose the identity of its components to the spec.
  static final class EdgeValues implements RandomGenerator {
    final ValueDictionary dictionary;
    private final SeededRandom random;

    EdgeValues(SeededRandom random, ValueDictionary dictionary) {
      this.random = random;
      this.dictionary = dictionary;
    }

    @Override
    public long nextLong() {
      return random.nextLong();
    }

    @Override
    public long nextLong(long origin, long bound) {
      return random.oneIn(4)
          ? random.nextLong(origin, bound)
          : dictionary.pick(random, origin, bound - 1);
    }

    @Override
    public int nextInt(int bound) {
      return nextInt(0, bound);
    }

    @Override
    public int nextInt(int origin, int bound) {
      return (int) nextLong(origin, bound);
    }
  }
}
