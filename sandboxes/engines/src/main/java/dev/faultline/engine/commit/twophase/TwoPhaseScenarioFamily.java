package dev.faultline.engine.commit.twophase;

import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.SwarmPlanGenerator;
import dev.faultline.sim.kit.ScenarioFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The scenario families for commits. A seed picks one plan of its family.
enum TwoPhaseScenarioFamily implements ScenarioFamily {
  /// No faults, all participants can commit, and latency is constant.
  CALM,
  /// No faults, and at least one participant cannot commit.
  REFUSAL,
  /// Concurrent transactions, some of which a participant cannot commit.
  CROWD,
  /// One message is lost: a Prepare, a vote, or a decision.
  LOST,
  /// A vote, a Prepare or a decision arrives after its timeout.
  LATE,
  /// One node is slow but alive.
  SLOW,
  /// Messages are lost, duplicated, delayed and reordered.
  LOSSY,
  /// A partition starts between the request and the decision.
  CUT,
  /// Participants crash when they have voted, and start again in doubt.
  IN_DOUBT,
  /// The coordinator crashes before it has decided.
  UNDECIDED,
  /// The coordinator crashes after deciding, before all participants have the decision.
  UNSENT,
  /// A participant crashes before or after one of its writes or syncs.
  CRASH_AT_IO,
  /// One participant receives Prepare after the others have been in doubt for a while. Only for the
  /// participant role, since a coordinator need not retry.
  LEFT_OUT,
  /// A decision is lost, and the run continues for seconds after the participant has recovered it.
  /// Only for the participant role.
  AFTER_DECISION,
  /// A random mix of faults, with several transactions.
  SWARM;

  private static final long MILLI = 1_000;
  private static final NetworkModel QUIET = NetworkModel.calm(500, 2 * MILLI);
  private static final int MAX_CONCURRENT = 4;

  @Override
  public Plan plan(SeededRandom random) {
    return switch (this) {
      case CALM -> faultFree(random);
      case REFUSAL -> refusal(random);
      case CROWD -> concurrentTransactions(random);
      case LOST -> TwoPhaseCommitScenarios.lost(random);
      case LATE ->
          random.index(3) == 0
              ? TwoPhaseCommitScenarios.lateMessage(random)
              : TwoPhaseCommitScenarios.lateVote(random);
      case SLOW -> TwoPhaseCommitScenarios.slow(random);
      case LOSSY -> lossy(random);
      case CUT -> TwoPhaseCommitScenarios.partition(random);
      case IN_DOUBT -> TwoPhaseCommitScenarios.inDoubt(random);
      case UNDECIDED -> TwoPhaseCommitScenarios.undecided(random);
      case UNSENT ->
          random.nextBoolean()
              ? TwoPhaseCommitScenarios.unsent(random)
              : TwoPhaseCommitScenarios.partlyNotified(random);
      case CRASH_AT_IO -> TwoPhaseCommitScenarios.atIo(random);
      case LEFT_OUT -> TwoPhaseCommitScenarios.latePrepare(random);
      case AFTER_DECISION -> TwoPhaseCommitScenarios.afterDecision(random);
      case SWARM -> swarm(random);
    };
  }

  private static Plan faultFree(SeededRandom random) {
    long hop = random.between(500, 2 * MILLI);
    List<Operation> workload = new ArrayList<>();
    workload.add(TwoPhaseCommitScenarios.request(random.between(1, 3) * MILLI, 1));
    if (random.nextBoolean()) {
      workload.add(TwoPhaseCommitScenarios.request(random.between(100, 150) * MILLI, 2));
    }
    return TwoPhaseCommitScenarios.plan(
        TwoPhaseCommitScenarios.participants(random),
        workload,
        NetworkModel.calm(hop, hop),
        List.of());
  }

  private static Plan refusal(SeededRandom random) {
    int participants = TwoPhaseCommitScenarios.participants(random);
    Integer first = TwoPhaseCommitScenarios.victim(random, participants);
    Integer second = TwoPhaseCommitScenarios.victim(random, participants);
    Operation workload =
        random.index(3) == 0 && !first.equals(second)
            ? TwoPhaseCommitScenarios.request(TwoPhaseCommitScenarios.START, 1, first, second)
            : TwoPhaseCommitScenarios.request(TwoPhaseCommitScenarios.START, 1, first);
    return TwoPhaseCommitScenarios.plan(participants, List.of(workload), QUIET, List.of());
  }

  private static Plan concurrentTransactions(SeededRandom random) {
    int participants = TwoPhaseCommitScenarios.participants(random);
    return TwoPhaseCommitScenarios.plan(
        participants, concurrent(random, participants), QUIET, List.of());
  }

  private static Plan lossy(SeededRandom random) {
    NetworkModel network =
        new NetworkModel(
            500,
            2 * MILLI,
            random.nextDouble() * 0.4,
            random.nextDouble() * 0.4,
            random.nextDouble() * 0.5,
            random.nextDouble() * 0.3,
            60 * MILLI);
    int participants = TwoPhaseCommitScenarios.participants(random);
    return TwoPhaseCommitScenarios.plan(
        participants, concurrent(random, participants), network, List.of());
  }

  private static Plan swarm(SeededRandom random) {
    int participants = TwoPhaseCommitScenarios.participants(random);
    int survivor = random.index(participants + 1);
    List<Integer> victims =
        IntStream.rangeClosed(0, participants).filter(node -> node != survivor).boxed().toList();
    List<Operation> workload =
        concurrent(random, participants, MAX_CONCURRENT, TwoPhaseCommitScenarios.HEAL_MICROS / 3);
    long end = TwoPhaseCommitScenarios.HEAL_MICROS + TwoPhaseCommitScenarios.LIVENESS_MICROS;
    FaultPlan faults =
        SwarmPlanGenerator.plan(
            random, QUIET, victims, participants, TwoPhaseCommitScenarios.HEAL_MICROS, end);
    return new Plan(new TwoPhaseCommitTopology(participants).sizes(), workload, faults);
  }

  /// Two to four transactions at nearly the same time.
  private static List<Operation> concurrent(SeededRandom random, int participants) {
    return concurrent(random, participants, 2 + random.index(MAX_CONCURRENT - 1), 0);
  }

  /// `count` transactions; in a third of them a participant cannot commit.
  private static List<Operation> concurrent(
      SeededRandom random, int participants, int count, long spreadMicros) {
    List<Operation> workload = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      long at = random.between(1, 4) * MILLI + i * spreadMicros / count;
      workload.add(
          random.index(3) == 0
              ? TwoPhaseCommitScenarios.request(
                  at, i, TwoPhaseCommitScenarios.victim(random, participants))
              : TwoPhaseCommitScenarios.request(at, i));
    }
    return workload;
  }
}
