package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.grader.process.ChildFailure;
import dev.faultline.runner.Job;
import dev.faultline.runner.Report;
import dev.faultline.runner.Turn;
import dev.faultline.sim.Outcome;
import dev.faultline.sim.Property;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.adversary.Hunt;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Who gets which family, and what a runner may say of it.
class DealerTest {

  private static final Outcome BROKEN =
      new Outcome.Broken("kept", Property.Kind.SAFETY, 3, Sentence.of("broke"));
  private static final List<Job.Family> FAMILIES =
      List.of(
          new Job.Family("calm", List.of(1L), List.of()),
          new Job.Family(Hunt.FAMILY, List.of(2L), List.of(3L)));
  private static final Job JOB = new Job("e", "r", "C", List.of(), FAMILIES, 1, true, true);

  private final Dealer dealer = Dealer.inOrder(Portions.of(JOB, 2, 2));
  private final RunLog log =
      RunLog.inTurns(
          JOB,
          List.of(new FamilySpec("calm", 1, 0, 1), FamilySpec.hunted(2 * Hunt.EVENTS, 1)),
          Progress.NONE);

  @Test
  void eachFamilyIsGivenOnce() {
    assertThat(Stream.of(1, 0, 0, 1, 0).map(dealer::next))
        .containsExactly(
            new Turn(0, true), new Turn(1, true), new Turn(2, true), Turn.OVER, Turn.OVER);
  }

  @Test
  void onlyAHuntThatFoundSomethingEndsTheDeal() {
    dealer.next(0);
    dealer.hear(failed(0));
    dealer.hear(new Report.Recorded(0, 0, "{}", 3, Sentence.of("broke")));
    assertThat(dealer.next(0)).isEqualTo(new Turn(1, false));

    dealer.hear(failed(1));
    assertThat(dealer.next(1)).isEqualTo(Turn.OVER);
  }

  @Test
  void runnerMaySpeakOnlyOfWhatItWasGiven() throws ChildFailure {
    assertThatThrownBy(() -> log.hear(failed(0))).isInstanceOf(ChildFailure.class);
    log.give(new Turn(0, true));
    assertThatThrownBy(() -> log.hear(failed(1))).isInstanceOf(ChildFailure.class);
    log.hear(failed(0));
    assertThatThrownBy(() -> log.hear(failed(1))).isInstanceOf(ChildFailure.class);
  }

  @Test
  void runnerMayLeaveNothingOut() throws ChildFailure {
    assertThatThrownBy(() -> log.hear(new Report.Done())).isInstanceOf(ChildFailure.class);
    log.give(new Turn(0, true));
    assertThatThrownBy(() -> log.give(Turn.OVER)).isInstanceOf(ChildFailure.class);
  }

  private static Report failed(int family) {
    return new Report.FamilyEnded(family, List.of(7L), 9, 100, 1, BROKEN);
  }
}
