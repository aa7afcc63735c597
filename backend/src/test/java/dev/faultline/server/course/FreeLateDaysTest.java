package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.QUIZ;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestTerm;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FreeLateDaysTest {
  private static final int DAY = 24 * 60;
  private static final String PAXOS = "paxos/acceptor";

  private final TestTerm term = TestTerm.create(SharedServers.scripted(TestTerm.grader()));

  @Test
  void earlierDeadlineIsServedFirstUntilAnExtensionReturnsItsDays() {
    term.setFreeLateDays("3");
    String first = assign("EXERCISE:" + COFFEE);
    String second = assign("EXERCISE:" + PAXOS, "due", term.in(90));
    String excluded = term.assign("EXERCISE:" + COFFEE, "lateDays", "2", "latePercent", "10");
    term.waitMinutes(DAY + 120);

    term.submit(term.learner(), PAXOS, RIGHT);
    term.submit(term.learner(), COFFEE, RIGHT);

    assertThat(List.of(first, second, excluded))
        .map(term::grade)
        .containsExactly(100.0, 90.0, 80.0);
    assertThat(term.learner().body(term.page()))
        .has(mainText("left: 0 of 3", "used: 2", "2 days late, so it keeps 90%"));
    term.extend(first, "due", term.in(10));
    assertThat(term.grade(second)).isEqualTo(100);
    assertThat(term.learner().body(term.page())).has(mainText("left: 1 of 3"));
  }

  @Test
  void lateWorkThatImprovesNothingUsesNoDay() {
    term.setFreeLateDays("3");
    String id = assign("EXERCISE:" + COFFEE);
    term.submit(term.learner(), COFFEE, RIGHT);
    term.waitMinutes(120);

    term.submit(term.learner(), COFFEE, RIGHT);

    assertThat(term.record(id).freeDays()).isZero();
  }

  @Test
  void closedAssignmentKeepsItsDays() {
    term.setFreeLateDays("1");
    String open = assign("EXERCISE:" + COFFEE);
    String closed = assign("EXERCISE:" + PAXOS, "due", term.in(90), "lateDays", "1");
    term.waitMinutes(120);
    term.submit(term.learner(), PAXOS, RIGHT);
    term.waitMinutes(DAY);

    term.submit(term.learner(), COFFEE, RIGHT);

    assertThat(List.of(closed, open)).map(term::grade).containsExactly(100.0, 80.0);
  }

  @Test
  void wrongAnswerHoldsItsDayUntilItsResultIsReleased() {
    term.setFreeLateDays("1");
    String quiz = assign("QUIZ:" + QUIZ, "assessed", "true", "lateDays", "1");
    String later = assign("EXERCISE:" + COFFEE);
    term.waitMinutes(120);

    term.learner().post("/en/quizzes/" + QUIZ, "answer", "1");
    term.submit(term.learner(), COFFEE, RIGHT);

    assertThat(term.record(quiz).freeDays()).isOne();
    assertThat(term.record(later).isPending()).isTrue();
    term.waitMinutes(DAY);
    assertThat(term.record(later).isPending()).isFalse();
    assertThat(term.grade(later)).isEqualTo(100);
  }

  @Test
  void budgetIsValidatedLoggedAndCopied() {
    assertThat(term.setFreeLateDays("-1").getStatus().value()).isEqualTo(400);
    term.setFreeLateDays("4");
    assign("EXERCISE:" + COFFEE);

    String copy =
        String.valueOf(
            term.teacher()
                .post(term.page() + "/copy", "title", "Next", "firstDay", "2090-01-01")
                .getResponseHeaders()
                .getLocation());

    assertThat(term.teacher().body(copy.replace("/en/", "/api/")))
        .contains("\"freeLateDays\":4", "\"usesFreeLateDays\":true");
    assertThat(term.teacher().body(term.page() + "/audit")).has(mainText("from 0 to 4"));
    assertThat(term.teacher().body(term.page() + "/gradebook")).has(elementWithText("td", "4"));
  }

  private String assign(String item, String... fields) {
    return term.assign(
        item,
        Stream.concat(
                Stream.of(fields),
                Stream.of("lateDays", "3", "latePercent", "10", "usesFreeLateDays", "on"))
            .toArray(String[]::new));
  }
}
