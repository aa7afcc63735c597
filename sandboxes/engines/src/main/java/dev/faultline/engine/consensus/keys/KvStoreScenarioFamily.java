package dev.faultline.engine.consensus.keys;

import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.kit.ScenarioFamily;
import java.util.List;
import java.util.function.Function;

/// The scenario families of the key-value store. Those before [#ONE_BY_ONE] have no strict key, and
/// those before [#LONG_MEMORY] need no disk.
enum KvStoreScenarioFamily implements ScenarioFamily {
  SPREADING(KvStoreScenarios::propagation),
  BOTH_SIDES(KvStoreScenarios::bothSides),
  WRONG_CLOCKS(KvStoreScenarios::skewedClocks),
  HEARSAY(plans -> plans.causalChain(false)),
  STAYS_CONVERGED(KvStoreScenarios::lastingAgreement),
  ONE_BY_ONE(KvStoreScenarios::sequential),
  MAJORITY_SIDE(plans -> plans.majoritySide(/* isSlow= */ false, /* crashes= */ false)),
  SLOW_SIDES(plans -> plans.majoritySide(/* isSlow= */ true, /* crashes= */ false)),
  LONG_CUT(KvStoreScenarios::longPartition),
  HALF_WRITTEN(plans -> plans.partialWrite(false)),
  RIVAL_WRITES(plans -> plans.concurrentWrites(false)),
  OLD_ANSWERS(plans -> plans.staleResponses(false)),
  COMEBACK(plans -> plans.rejoin(false)),
  LONG_MEMORY(plans -> plans.causalChain(true)),
  SECOND_LIFE(KvStoreScenarios::restarts),
  DISK_STEPS(plans -> plans.diskSteps(0));

  @SuppressWarnings("ImmutableEnumChecker") // each is a function of its argument
  private final Function<KvStoreScenarios, KvStorePlanBuilder> scenario;

  KvStoreScenarioFamily(Function<KvStoreScenarios, KvStorePlanBuilder> scenario) {
    this.scenario = scenario;
  }

  @Override
  public Plan plan(SeededRandom random) {
    return scenario.apply(new KvStoreScenarios(random, List.of("x", "y", "z", "w"))).plan();
  }
}
