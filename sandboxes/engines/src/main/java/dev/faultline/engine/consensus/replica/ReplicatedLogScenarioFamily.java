package dev.faultline.engine.consensus.replica;

import dev.faultline.engine.consensus.replica.LeaderChangeScenarios.Feature;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.kit.ScenarioFamily;
import java.util.function.Function;

/// The scenario families of the replicated log. Those before [#COMMANDS] need only elections, those
/// before [#SECOND_VOTE] need no disk, and only the last ones need snapshots and reads.
enum ReplicatedLogScenarioFamily implements ScenarioFamily {
  ELECTION(ReplicatedLogScenarios::election),
  LEADER_GONE(ReplicatedLogScenarios::leaderIsolated),
  SPLIT_VOTE(ReplicatedLogScenarios::splitVote),
  COMMANDS(random ->
      ReplicatedLogScenarios.faultFree(random, 3 + random.index(3), 14 + random.index(6))),
  STALE_MAIL(random ->
      ReplicatedLogScenarios.randomRequests(
          random,
          Wish.TIME_OUT,
          ReplicatedLogScenarios.NEW,
          ReplicatedLogScenarios.NEW,
          ReplicatedLogScenarios.NEW)),
  LATE_APPEND(random ->
      new LogRepairScenarios(random, new ReplicatedLogPlanBuilder(random, 3)).lateAppend()),
  RIVALS(random -> ReplicatedLogScenarios.leaderChanges(random, Feature.COMMANDS)),
  LONGER_OR_NEWER(random -> ReplicatedLogScenarios.logRepairs(random).longerOrNewer()),
  FIGURE_8(random -> ReplicatedLogScenarios.logRepairs(random).figureEight()),
  SECOND_REIGN(random ->
      new LogRepairScenarios(random, new ReplicatedLogPlanBuilder(random, 5)).reelectedLeader()),
  IDLE_SUCCESSOR(random -> ReplicatedLogScenarios.logRepairs(random).idleSuccessor()),
  DIVERGENT_TAIL(random ->
      new LogRepairScenarios(random, new ReplicatedLogPlanBuilder(random, 3)).divergentTail()),
  SECOND_VOTE(ReplicatedLogScenarios::secondVote),
  RESTARTS(ReplicatedLogScenarios::restarts),
  STALE_TAIL(random -> ReplicatedLogScenarios.logRepairs(random).staleTail()),
  LONG_LOG(random -> ReplicatedLogScenarios.faultFree(random, 3, 120)),
  SNAPSHOTS(ReplicatedLogScenarios::snapshots),
  OLD_SNAPSHOT(random ->
      random.nextBoolean()
          ? ReplicatedLogScenarios.snapshotScenarios(random).staleSnapshot()
          : new SnapshotScenarios(random, new ReplicatedLogPlanBuilder(random, 3))
              .snapshotBehindTail()),
  DEPOSED(random -> ReplicatedLogScenarios.staleReads(random).slowConfirmation()),
  FRESH_LEADER(random -> ReplicatedLogScenarios.staleReads(random).freshLeader());

  @SuppressWarnings("ImmutableEnumChecker") // each is a function of its argument
  private final Function<SeededRandom, Plan> plans;

  ReplicatedLogScenarioFamily(Function<SeededRandom, Plan> plans) {
    this.plans = plans;
  }

  @Override
  public Plan plan(SeededRandom random) {
    return plans.apply(random);
  }
}
