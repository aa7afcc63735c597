package dev.faultline.server.course;

import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.DebugResult;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.understanding.SampleQuestions;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

@Tag("slow")
class MarkedCheckTest {
  private static final String KEY = "check-option check-key";

  private final ScriptedGrader grader = TestTerm.grader();
  private final TestTerm term = TestTerm.create(SharedServers.scripted(grader));
  private final String homework =
      term.assign("EXERCISE:" + COFFEE, "assessed", "true", "teamSize", "2");

  @Test
  void lastAttemptCountsAndItsKeyWaitsForTheClass() {
    String id = assignAndPass("maxAttempts", "2");
    TestTerm max = term.withNewLearner("Max");
    max.extend(id, "due", term.in(120));

    take(id, 5);
    take(id, 3);

    assertThat(begin(term, id)).isEqualTo(409);
    term.waitMinutes(70);
    assertThat(term.grade(id)).isZero();
    assertThat(term.learner().body(term.checkPage(id)))
        .contains("not released")
        .doesNotContain(KEY);
    assertThat(status(term.learner().post(term.checkPage(id) + "/debug/0"))).isEqualTo(404);
    assertThat(status(term.learner().get(keyPage(id)))).isEqualTo(404);
    assertThat(term.teacher().body(keyPage(id))).contains("A B C - -", KEY);
    assertThat(term.teacher().body(term.learnerPage())).contains("Score 60", keyPage(id));
    term.waitMinutes(60);
    assertThat(term.grade(id)).isEqualTo(60);
    assertThat(term.learner().body(term.checkPage(id))).contains("score 60", KEY);
  }

  @Test
  void questionsStayUntilTheyAreAnsweredOnce() {
    String id = assignAndPass();
    begin(term, id);
    String[] answers = term.checkAnswers(id, 2);
    String[] better = term.checkAnswers(id, 5);

    begin(term, id);

    assertThat(term.learner().body(term.checkPage(id))).contains(answers[1]).doesNotContain(KEY);
    assertThat(List.of(answers, answers, better))
        .map(it -> answer(id, it))
        .containsExactly(303, 303, 409);
    assertThat(term.record(id).items().getFirst().attemptsUsed()).isOne();
  }

  @Test
  void debuggerAndPanelsCloseUntilTheTimeIsUp() {
    String id = term.assign("CHECK:" + COFFEE, "assessed", "true", "limitMinutes", "10");
    String submission = term.submit(term.learner(), COFFEE, RIGHT);
    String panel =
        String.valueOf(
            term.learner().get("/en/explore/remote/calm").getResponseHeaders().getLocation());
    term.start(id);

    begin(term, id);
    String[] answers = term.checkAnswers(id, 5);

    assertThat(
            List.of(
                term.learner().get(panel),
                term.learner().post(submission + "/debug"),
                term.learner().get(submission + "/check/1")))
        .map(MarkedCheckTest::status)
        .containsOnly(403);
    assertThat(status(term.teacher().get(panel))).isEqualTo(200);
    term.waitMinutes(11);
    assertThat(status(term.learner().get(panel))).isEqualTo(200);
    assertThat(answer(id, answers)).isEqualTo(409);
    term.waitMinutes(60);
    assertThat(term.learner().body(term.checkPage(id))).doesNotContain(KEY);
  }

  @Test
  void teammateNeedsTheRoomCodeAndEarnsTheirOwnMark() {
    String id = assignAndPass("roomCode", "Blue heron", "teamSize", "2");
    TestTerm max = term.withNewLearner("Max");
    Stream.of(term, max)
        .forEach(it -> Stream.of(homework, id).forEach(each -> it.moveTo(each, "Red")));
    String start = term.page() + "/assignments/" + id + "/start";

    assertThat(status(term.start(id))).isEqualTo(400);
    term.learner().post(start, "roomCode", "ＢＬＵＥHERON");
    take(id, 5);

    assertThat(begin(max, id)).isEqualTo(404);
    assertThat(
            max.learner().body(max.page())
                + max.learner().body(max.page().replace("/en/", "/api/")))
        .doesNotContain("heron");
    max.learner().post(start, "roomCode", "blue heron");
    assertThat(begin(max, id)).isEqualTo(303);
    term.waitMinutes(70);
    assertThat(List.of(term, max)).map(it -> it.grade(id)).containsExactly(100.0, 0.0);
  }

  @Test
  void guessingTheRoomCodeIsLimited() {
    String id = assignAndPass("roomCode", "Blue heron");

    assertThat(IntStream.range(0, 11).map(_ -> status(term.start(id)))).endsWith(400, 429);
  }

  @Test
  void failureOrTooFewQuestionsCostNothing() {
    String id = assignAndPass("maxAttempts", "1");

    grader.setQuestions(new DebugResult.Failed());
    assertThat(begin(term, id)).isEqualTo(503);
    grader.setQuestions(new DebugResult.Questions(SampleQuestions.of(2)));
    begin(term, id);

    assertThat(term.learner().body(term.page())).contains("too few good questions");
    term.waitMinutes(70);
    assertThat(term.record(id).waitsForStaff()).isTrue();
    assertThat(term.teacher().body(term.page() + "/gradebook"))
        .contains("<td>?</td>", "wait for staff: 1");
    assertThat(term.teacher().body(term.learnerPage())).contains("answered no questions");

    term.teacher()
        .post(
            term.learnerPage() + "/overrides/" + id,
            "item",
            "CHECK:" + COFFEE,
            "percent",
            "100",
            "reason",
            "Oral check");
    assertThat(
            term.teacher().body(term.page() + "/gradebook")
                + term.teacher().body(term.learnerPage()))
        .doesNotContain("<td>?</td>", "answered no questions");
  }

  @Test
  void retryWithTooFewQuestionsKeepsTheEarlierMark() {
    String id = assignAndPass();
    take(id, 1);

    grader.setQuestions(new DebugResult.Questions(SampleQuestions.of(2)));

    assertThat(begin(term, id)).isEqualTo(409);
    term.waitMinutes(70);
    assertThat(term.grade(id)).isEqualTo(20);
  }

  @Test
  void checkNeedsAnAssignedExerciseAndAPass() {
    String id = term.assign("CHECK:" + COFFEE, "assessed", "true");
    term.submit(term.learner(), COFFEE, WRONG);

    assertThat(begin(term, id)).isEqualTo(409);
    assertThat(term.teacher().body(keyPage(id))).contains("no passing submission");
    assertThat(
            term.teacher()
                .post(term.page() + "/assignments/" + homework + "/deletion")
                .getResponseBody())
        .contains("needs a verdict");
    term.submit(term.learner(), COFFEE, RIGHT);
    assertThat(term.teacher().body(keyPage(id))).contains("oral check", KEY);
  }

  private String assignAndPass(String... fields) {
    term.submit(term.learner(), COFFEE, RIGHT);
    return term.assign(
        "CHECK:" + COFFEE,
        Stream.concat(Stream.of(fields), Stream.of("assessed", "true")).toArray(String[]::new));
  }

  private void take(String id, int right) {
    assertThat(begin(term, id)).isEqualTo(303);
    assertThat(answer(id, term.checkAnswers(id, right))).isEqualTo(303);
  }

  private int answer(String id, String[] form) {
    return status(term.learner().post(term.checkPage(id) + "/answers", form));
  }

  private String keyPage(String id) {
    return term.checkPage(id) + "/key/" + term.course().member().id();
  }

  private static int begin(TestTerm who, String id) {
    return status(who.learner().post(who.checkPage(id)));
  }

  private static int status(EntityExchangeResult<String> response) {
    return response.getStatus().value();
  }
}
