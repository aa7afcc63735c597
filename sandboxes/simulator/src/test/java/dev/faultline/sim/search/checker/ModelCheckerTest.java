package dev.faultline.sim.search.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.search.CounterexampleTrace;
import dev.faultline.sim.search.ModelCheckFaultModel;
import dev.faultline.sim.search.ModelCheckLimits;
import dev.faultline.sim.search.ModelCheckResult;
import dev.faultline.sim.search.ModelCheckSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The checker visits every state once, and finds a shortest counterexample.
class ModelCheckerTest {

  @Test
  void twoPhaseCommitHoldsInAllItsStates() {
    assertThat(explore(TwoPhaseCommitModel.of(1))).isEqualTo(new ModelCheckResult.Holds(39, 7));
    assertThat(explore(TwoPhaseCommitModel.of(2))).isEqualTo(new ModelCheckResult.Holds(507, 12));
    assertThat(explore(TwoPhaseCommitModel.of(3))).isEqualTo(new ModelCheckResult.Holds(7_083, 17));
    assertThat(explore(TwoPhaseCommitModel.of(4)))
        .isEqualTo(new ModelCheckResult.Holds(103_155, 22));
  }

  @Test
  void stateCountMatchesNaiveChecker() {
    for (int participants = 1; participants <= 2; participants++) {
      NaiveModelChecker naive = new NaiveModelChecker(TwoPhaseCommitModel.of(participants));

      assertThat(explore(TwoPhaseCommitModel.of(participants)))
          .isEqualTo(new ModelCheckResult.Holds(naive.states(), naive.depth()));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "COUNTS_VOTES, unanimity, 3",
    "GIVES_UP, agreement, 5",
    "DECIDES_TWICE, agreement, 6"
  })
  void findsShortestCounterexample(TwoPhaseCommitModel.Flaw flaw, String property, int steps) {
    TwoPhaseCommitModel model = new TwoPhaseCommitModel(2, flaw, ModelCheckFaultModel.plain());

    ModelCheckResult.Broken violation = (ModelCheckResult.Broken) explore(model);

    assertThat(violation.choices()).hasSize(steps);
    assertThat(violation.outcome())
        .isInstanceOfSatisfying(
            RunOutcome.Broken.class, it -> assertThat(it.property()).isEqualTo(property));
    assertThat(new NaiveModelChecker(model).shortest()).isEqualTo(steps);
  }

  @Test
  void traceListsTheCounterexampleEvents() {
    TwoPhaseCommitModel model =
        new TwoPhaseCommitModel(
            2, TwoPhaseCommitModel.Flaw.COUNTS_VOTES, ModelCheckFaultModel.plain());

    CounterexampleTrace trace = ((ModelCheckResult.Broken) explore(model)).trace();

    assertThat(trace.nodes()).containsExactly("c", "p1", "p2");
    assertThat(trace.events())
        .filteredOn(event -> event.kind() == TraceEvent.Kind.DELIVER)
        .extracting(event -> trace.nodes().get(event.node()) + " " + event.content())
        .containsExactly("p1 Prepare()", "c Vote()", "c Vote()");
    assertThat(trace.events())
        .filteredOn(event -> event.kind() == TraceEvent.Kind.DELIVER)
        .allSatisfy(event ->
            assertThat(trace.events().get(event.cause()).content()).isEqualTo(event.content()));
  }

  @Test
  void reportsWhichLimitWasReached() {
    ModelChecker states =
        new ModelChecker(TwoPhaseCommitModel.of(3), ModelCheckLimits.SMALL.withStates(100));
    ModelChecker depth =
        new ModelChecker(TwoPhaseCommitModel.of(3), ModelCheckLimits.SMALL.withDepth(4));
    ModelChecker enough =
        new ModelChecker(TwoPhaseCommitModel.of(2), ModelCheckLimits.SMALL.withDepth(12));

    assertThat(states.explore())
        .isInstanceOfSatisfying(
            ModelCheckResult.Undecided.class,
            it -> assertThat(it.bound()).isEqualTo(ModelCheckResult.Bound.STATES));
    assertThat(depth.explore())
        .isInstanceOfSatisfying(
            ModelCheckResult.Undecided.class,
            it -> assertThat(it.bound()).isEqualTo(ModelCheckResult.Bound.DEPTH));
    assertThat(enough.explore()).isInstanceOf(ModelCheckResult.Holds.class);
  }

  @Test
  void messagesThatArriveOnceMakeFewerStates() {
    ModelCheckFaultModel once =
        ModelCheckFaultModel.plain().with(ModelCheckFaultModel.Delivery.ONCE);
    TwoPhaseCommitModel model = new TwoPhaseCommitModel(2, TwoPhaseCommitModel.Flaw.NONE, once);

    NaiveModelChecker naive = new NaiveModelChecker(model);

    assertThat(explore(model)).isEqualTo(new ModelCheckResult.Holds(naive.states(), naive.depth()));
  }

  private static ModelCheckResult explore(ModelCheckSpec model) {
    return new ModelChecker(model, ModelCheckLimits.SMALL).explore();
  }
}
