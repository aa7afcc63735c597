package dev.faultline.engine.commit.twophase;

import static dev.faultline.sim.kit.PlanBuilder.MILLI;

import dev.faultline.sim.Operation;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.FuzzSpec;
import dev.faultline.sim.adversary.LimitScenarios;
import dev.faultline.sim.kit.FuzzSpecBuilder;
import dev.faultline.sim.kit.WorkloadLimits;
import java.util.List;

/// The fuzzing workload: a coordinator that is asked for one transaction after the other, and its
/// participants.
final class TwoPhaseCommitFuzzSpec implements FuzzSpec {

  /// So many transactions where one node is under test. Where all participants are, they share one
  /// budget of steps, and each may write down all that it knows each time.
  static final int FOR_ONE = 128;

  static final int FOR_ALL = 60;

  /// Every fourth transaction is one that somebody cannot commit.
  private static final int REFUSALS = 4;

  private final SeededRandom random;
  private final TwoPhaseCommitTopology roster;
  private final int mostAsked;
  private int asked;

  TwoPhaseCommitFuzzSpec(SeededRandom random, int mostAsked) {
    this.mostAsked = mostAsked;
    this.random = random;
    roster = new TwoPhaseCommitTopology(TwoPhaseCommitScenarios.participants(random));
  }

  /// The long and wide runs for a coordinator.
  static LimitScenarios limits() {
    int coordinator = TwoPhaseCommitTopology.COORDINATOR;
    int participant = coordinator + 1;
    List<WorkloadLimits.Link> links =
        List.of(
            new WorkloadLimits.Link("Decided", coordinator, participant),
            new WorkloadLimits.Link("Decided", coordinator, participant),
            new WorkloadLimits.Link("Prepare", coordinator, participant),
            new WorkloadLimits.Link("Vote", participant, coordinator));
    WorkloadLimits limits =
        new WorkloadLimits(TwoPhaseCommitFuzzSpec::committing, 5 * MILLI, 0, links);
    return limits
        .scenarios(1_100, 600, 3_600, 86_400)
        .sized(LimitScenarios.Unit.RESTARTS, 300, limits::restarts);
  }

  /// Two participants, which can commit every transaction.
  private static FuzzSpec committing(SeededRandom random) {
    int[] last = {0};
    return new FuzzSpecBuilder(new TwoPhaseCommitTopology(2).sizes())
        .requests(1, atMicros -> TwoPhaseCommitScenarios.ask(atMicros, ++last[0]))
        .allMayCrash()
        .build(TwoPhaseCommitScenarios.LIVENESS_MICROS);
  }

  @Override
  public List<Integer> sizes() {
    return roster.sizes();
  }

  @Override
  public int mostAsked() {
    return mostAsked;
  }

  @Override
  public Operation ask(long atMicros) {
    int transaction = ++asked;
    return random.index(REFUSALS) == 0
        ? TwoPhaseCommitScenarios.ask(
            atMicros, transaction, TwoPhaseCommitScenarios.victim(random, roster.participants()))
        : TwoPhaseCommitScenarios.ask(atMicros, transaction);
  }

  @Override
  public boolean isAskedAgain() {
    return true;
  }

  @Override
  public List<Integer> mortal() {
    return FuzzSpec.nodes(TwoPhaseCommitTopology.COORDINATOR, roster.participants() + 1);
  }

  @Override
  public long patienceMicros() {
    return TwoPhaseCommitScenarios.LIVENESS_MICROS;
  }
}
