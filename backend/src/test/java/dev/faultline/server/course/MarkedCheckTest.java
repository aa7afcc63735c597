package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.DebugResult;
import dev.faultline.learning.understanding.SampleQuestions;
import dev.faultline.runner.question.Question;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

@Tag("integration")
class MarkedCheckTest {
  private static final String KEY = ".check-option.check-key";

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
        .has(mainText("not released"))
        .has(noElement(KEY));
    assertThat(status(term.learner().post(term.checkPage(id) + "/debug/0"))).isEqualTo(404);
    assertThat(status(term.learner().get(keyPage(id)))).isEqualTo(404);
    assertThat(term.teacher().body(keyPage(id))).has(mainText("A B C - -")).has(elements(KEY));
    assertThat(term.teacher().body(term.learnerPage()))
        .has(mainText("Score 60"))
        .has(links(keyPage(id)));
    term.waitMinutes(60);
    assertThat(term.grade(id)).isEqualTo(60);
    assertThat(term.learner().body(term.checkPage(id)))
        .has(mainText("score 60"))
        .has(elements(KEY));
  }

  @Test
  void questionsStayUntilTheyAreAnsweredOnce() {
    String id = assignAndPass();
    begin(term, id);
    String[] answers = term.checkAnswers(id, 2);
    String[] better = term.checkAnswers(id, 5);

    begin(term, id);

    assertThat(term.learner().body(term.checkPage(id)))
        .has(elements("[data-attempt='" + answers[1] + "']"))
        .has(noElement(KEY));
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
    assertThat(term.learner().body(term.checkPage(id))).has(noElement(KEY));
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

    assertThat(term.learner().body(term.page())).has(mainText("too few good questions"));
    term.waitMinutes(70);
    assertThat(term.record(id).waitsForStaff()).isTrue();
    assertThat(term.teacher().body(term.page() + "/gradebook"))
        .has(elementWithText("td", "?"))
        .has(mainText("wait for staff: 1"));
    assertThat(term.teacher().body(term.learnerPage())).has(mainText("answered no questions"));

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
        .doesNotHave(elementWithText("td", "?"))
        .has(noText("answered no questions"));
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
    assertThat(term.teacher().body(keyPage(id))).has(mainText("no passing submission"));
    assertThat(
            term.teacher()
                .post(term.page() + "/assignments/" + homework + "/deletion")
                .getResponseBody())
        .has(mainText("needs a verdict"));
    term.submit(term.learner(), COFFEE, RIGHT);
    assertThat(term.teacher().body(keyPage(id))).has(mainText("oral check")).has(elements(KEY));
  }

  @Test
  void savedChoicesCountWhenTimeEndsAndRevealNothingBefore() {
    String id = assignAndPass("maxAttempts", "1", "limitMinutes", "3");
    term.start(id);
    begin(term, id);
    String attempt = term.checkAnswers(id, 0)[1];

    assertThat(choose(id, term.checkAnswers(id, 4))).isEqualTo(204);
    assertThat(choose(id, "attempt", attempt, "q0", "3")).isEqualTo(204);
    assertThat(choose(id, "attempt", attempt, "q1", "7")).isEqualTo(400);
    assertThat(begin(term, id)).isEqualTo(303);
    assertThat(term.learner().body(term.checkPage(id)))
        .has(elements("[name=q0][value=3][checked]"))
        .has(noElement(KEY, ".check-right", ".check-wrong"))
        .has(noText("no attempts left"));
    assertThat(term.record(id).percent()).isZero();
    term.waitMinutes(4);
    assertThat(choose(id, "attempt", attempt, "q4", "0")).isEqualTo(409);
    term.waitMinutes(60);

    assertThat(term.grade(id)).isEqualTo(60);
    assertThat(term.record(id).items().getFirst().attemptsUsed()).isOne();
    assertThat(term.teacher().body(keyPage(id))).has(mainText("D B C D -"));
    assertThat(term.learner().body(term.checkPage(id))).has(elements(KEY));
    term.extend(id, "due", term.in(60), "extraMinutes", "120");
    assertThat(choose(id, "attempt", attempt, "q4", "0")).isEqualTo(409);
  }

  @Test
  void submittingSavedChoicesLateCostsNothing() {
    String id = assignAndPass("lateDays", "1", "latePercent", "50");
    begin(term, id);
    String[] answers = term.checkAnswers(id, 5);
    choose(id, answers);
    term.waitMinutes(70);
    assertThat(term.learner().body(term.checkPage(id))).has(mainText("50%"));

    assertThat(answer(id, answers)).isEqualTo(303);

    term.waitMinutes(24 * 60);
    assertThat(term.grade(id)).isEqualTo(100);
  }

  @Test
  void failedGenerationWaitsForStaffWithAnOralSheetUntilARetrySucceeds() {
    String id = assignAndPass("maxAttempts", "1");
    assertThat(
            term.teacher()
                .body(
                    term.checkPage(id)
                        + "/key/"
                        + term.withNewLearner("Max").course().member().id()))
        .has(mainText("Follow one request"));
    grader.setQuestions(new DebugResult.Failed());

    begin(term, id);

    assertThat(term.record(id).waitsForStaff()).isTrue();
    assertThat(term.teacher().body(keyPage(id)))
        .has(mainText("Follow one request"))
        .has(elements(".check-listing"));
    grader.setQuestions(new DebugResult.Questions(SampleQuestions.of(5)));
    begin(term, id);
    assertThat(term.record(id).waitsForStaff()).isFalse();
  }

  @Test
  void practiceIsRememberedAndCanBeClosed() {
    String practice = term.submit(term.learner(), COFFEE, RIGHT) + "/check/1";
    term.learner().body(practice);
    String id =
        term.assign(
            "CHECK:" + COFFEE, "assessed", "true", "closesPractice", "on", "opens", term.in(10));
    List<Long> avoided = new CopyOnWriteArrayList<>();
    grader.generateQuestionsWith(request -> {
      avoided.addAll(request.focus().practised());
      return new DebugResult.Questions(SampleQuestions.of(5));
    });

    assertThat(term.learner().get(practice).getResponseBody())
        .has(mainText("has closed the practice"));
    term.waitMinutes(20);
    take(id, 5);

    assertThat(avoided)
        .hasSameElementsAs(SampleQuestions.of(5).stream().map(Question::fingerprint).toList());
    assertThat(term.teacher().body(keyPage(id))).has(mainText("had seen 5 of these"));
    term.waitMinutes(60);
    assertThat(status(term.learner().get(practice))).isEqualTo(200);
  }

  @Test
  void waitThatPassesTheDeadlineMovesIt() {
    String id = assignAndPass("due", term.in(5));
    grader.generateQuestionsWith(_ -> {
      term.server().clock().advanceMinutes(10);
      return new DebugResult.Questions(SampleQuestions.of(5));
    });

    take(id, 5);

    term.waitMinutes(7);
    assertThat(term.grade(id)).isEqualTo(100);
  }

  @Test
  void classThatBeginsTogetherIsQueuedAndLosesNoTime() {
    String id = term.assign("CHECK:" + COFFEE, "assessed", "true", "limitMinutes", "3");
    int size = Boolean.getBoolean("faultline.full") ? 100 : 16;
    List<TestTerm> learners =
        IntStream.range(0, size).mapToObj(i -> term.withNewLearner("L" + i)).toList();
    learners.forEach(it -> it.submit(it.learner(), COFFEE, RIGHT));
    learners.forEach(it -> it.start(id));
    CompletableFuture<DebugResult> questions = new CompletableFuture<>();
    grader.generateQuestionsWith(_ -> questions.join());

    List<CompletableFuture<Integer>> responses =
        learners.stream()
            .map(it ->
                CompletableFuture.supplyAsync(() -> begin(it, id), Thread::startVirtualThread))
            .toList();
    try {
      learners.forEach(it ->
          TestServer.await(
              () -> it.learner().body(it.checkPage(id)).contains("data-queued=\"true\"")));
      term.server().clock().advanceMinutes(5);
    } finally {
      questions.complete(new DebugResult.Questions(SampleQuestions.of(5)));
    }

    assertThat(responses).map(CompletableFuture::join).containsOnly(303);
    Instant now = term.server().clock().instant();
    assertThat(learners)
        .allSatisfy(
            it -> assertThat(it.record(id).closesAt()).isBetween(now, now.plusSeconds(180)));
  }

  @Test
  @Tag("full")
  void pollKeepsItsPlaceUntilTheQuestionsAreReady() {
    String id = assignAndPass();
    String poll = term.checkPage(id) + "?poll=true";
    CompletableFuture<DebugResult> questions = new CompletableFuture<>();
    grader.generateQuestionsWith(_ -> questions.join());

    int whileQueued = status(term.learner().post(poll));
    grader.setQuestions(new DebugResult.Failed());
    questions.complete(new DebugResult.Questions(SampleQuestions.of(5)));

    assertThat(whileQueued).isEqualTo(202);
    assertThat(status(term.learner().post(poll))).isEqualTo(303);
  }

  private int choose(String id, String... form) {
    return status(term.learner().post(term.checkPage(id) + "/choices", form));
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
