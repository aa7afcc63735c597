package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.TestTerm.QUIZ;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestTerm;
import java.net.URL;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Answers that change after the deadline. The quiz's second option is right.
@Tag("slow")
class LateAnswerTest {
  private static final String URL = "/en/quizzes/" + QUIZ;

  private final TestTerm ada = TestTerm.create(SharedServers.scripted(TestTerm.grader()));
  private final TestTerm ben = ada.withNewLearner("Ben");

  @ParameterizedTest
  @CsvSource({
    "100, 0, 2, 1 2, earns you nothing, 100, 0",
    "100, 0, 2, 1, earns you nothing, 100, 0",
    "10, 0, 2, 1 2, at most 90%, 100, 0",
    "10, 0, 2 1, 2, at most 90%, 90, 0",
    "100, 1, 2, 1 2, at most 100%, 100, 0",
    "100, 1, 1, 2, at most 100%, 100, 1",
    "100, 1, 2, 1, even if that was right, 0, 0"
  })
  void lateAnswerStatesItsCostAndIsNoSecondGuess(
      String penalty,
      String budget,
      String inTime,
      String late,
      String notice,
      double percent,
      int daysUsed) {
    ada.setFreeLateDays(budget);
    String id = answerInTime(penalty, inTime);

    assertThat(ben.learner().body(URL)).has(mainText(notice));
    answer(ben, late);
    ada.waitMinutes(24 * 60);

    assertThat(ada.record(id).percent()).isEqualTo(percent);
    assertThat(ada.record(id).freeDays()).isEqualTo(daysUsed);
  }

  @ParameterizedTest
  @CsvSource({"100, 1, 80", "50, 5, 80", "10, 5, 90", "50, 3, 60"})
  void penaltyTakesNothingThatACheckHadEarnedInTime(
      String penalty, int rightWhenLate, double percent) {
    ada.assign("EXERCISE:" + TestTerm.COFFEE);
    ada.submit(ada.learner(), TestTerm.COFFEE, TestTerm.RIGHT);
    String id =
        ada.assign(
            "CHECK:" + TestTerm.COFFEE,
            "assessed",
            "true",
            "lateDays",
            "1",
            "latePercent",
            penalty);

    for (int right : List.of(4, rightWhenLate)) {
      ada.learner().post(ada.checkPage(id));
      ada.learner().post(ada.checkPage(id) + "/answers", ada.checkAnswers(id, right));
      ada.waitMinutes(24 * 60);
    }

    assertThat(ada.record(id).percent()).isEqualTo(percent);
  }

  @Test
  void lateAnswerFromBeforeTheUpgradeKeepsItsGrade() {
    String id = answerInTime("10", "2");
    answer(ben, "1 2");

    ada.upgradeNow();
    ada.waitMinutes(24 * 60);

    assertThat(ada.record(id).percent()).isEqualTo(90);
  }

  private String answerInTime(String penalty, String answers) {
    String id =
        ada.assign(
            "QUIZ:" + QUIZ,
            ("assessed true teamSize 2 lateDays 1 usesFreeLateDays on latePercent " + penalty)
                .split(" "));
    ada.moveTo(id, "Red");
    ben.moveTo(id, "Red");
    answer(ada, answers);
    ada.waitMinutes(70);
    return id;
  }

  private static void answer(TestTerm who, String answers) {
    Stream.of(answers.split(" "))
        .forEach(it ->
            assertThat(who.learner().post(URL, "answer", it).getStatus().value()).isEqualTo(303));
  }
}
