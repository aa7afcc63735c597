package dev.faultline.server.lesson;

import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.mainTextInOrder;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Exercise;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.grader.Verdict.FamilyResult;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.ReviewForm;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.tidy.Shipped;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The review and the beginning of *My work*, as a browser without script uses them.
@Tag("slow")
class ReviewPagesTest {

  /// Its second option is correct.
  private static final String QUIZ = "hello-fault/duplicate-request";

  private static final String RAFT = "replicated-store/database";
  private static final int DAY_MINUTES = 24 * 60;

  private final TestServer server =
      SharedServers.scripted(ScriptedGrader.immediate(ReviewPagesTest::fourStages));
  private final Browser browser = server.browser();

  @Test
  void newVisitorIsToldHowQuestionsGetHere() {
    assertThat(browser.body("/en/review"))
        .has(mainText("nothing to review yet", "Browse the lessons"));
    assertThat(browser.body("/zh/review?question=" + QUIZ))
        .has(mainText("不在你的复习范围"))
        .has(noText("??"));
    assertThat(browser.cookie("visitor")).isEmpty();
  }

  @Test
  void wrongAnswerAndWrongPredictionAreListedForAnotherTry() {
    browser.post("/zh/quizzes/tcc/confirm-check", "answer", "1", "mistake", "true");
    browser.post("/zh/experiments/tcc/try-after-cancel?prediction=wrong");
    server.clock().advanceMinutes(7 * DAY_MINUTES);

    assertThat(browser.body("/zh/mine"))
        .has(
            mainTextInOrder(
                "开始复习", "薄弱环节", "2 道错题待重做", "测验：0 / 3", "答错 1 题", "预测正确：0 / 1", "答错 1 题"))
        .has(
            links(
                "review?question=tcc/confirm-check",
                "review?question=tcc/experiment.try-after-cancel",
                "mine.zip"))
        .has(noElement("[data-state=done]"))
        .has(noText("??"));
    assertThat(browser.body("/api/progress?lang=en"))
        .contains(
            "\"experiments\":[\"tcc/experiment.try-after-cancel\"]",
            "{\"id\":\"tcc/confirm-check\",\"state\":\"wrong\"",
            "{\"id\":\"tcc/experiment.try-after-cancel\",\"state\":\"wrong\"");
    assertThat(browser.body("/zh/review")).has(mainText("上次答错的题"));
    assertThat(ReviewForm.of(browser, "tcc/experiment.try-after-cancel").answer("2"))
        .containsSubsequence(
            "Not correct",
            "It reserves the book forever",
            "Correct answer",
            "finds that fence record",
            "/en/lessons/tcc#by-hand");
  }

  @Test
  void stagesThatPassedInARunAreShownAsWorkInProgress() {
    browser.submit(RAFT, "class MyDatabase {}", "run");
    TestServer.await(() -> browser.body("/api/progress").contains(RAFT));

    assertThat(browser.body("/en/mine"))
        .has(
            mainTextInOrder(
                "In progress",
                "4 of 9 stages pass the visible scenarios",
                "once you press Submit",
                "Start here"));
  }

  @Test
  void repeatedOrRevisedAnswerChangesNothing() {
    makeMistake(browser);
    ReviewForm form = ReviewForm.of(browser, QUIZ);
    assertThat(form.answer("1")).has(mainText("Not correct", "due again tomorrow"));

    form.answer("2");
    assertThat(browser.body("/en/mine")).has(mainText("1 question to try again"));

    ReviewForm second = ReviewForm.of(browser, QUIZ);
    second.answer("2");
    server.clock().advanceMinutes(2 * DAY_MINUTES);
    assertThat(second.answer("2")).has(mainText("due again today"));
    assertThat(browser.body("/en/mine"))
        .has(mainText("1 correct in the review"))
        .has(noText("Weak topics"));
  }

  @Test
  void solvedQuizReturnsAfterTheLearnersMidnight() {
    Instant now = server.clock().instant();
    Instant noon = now.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(36));
    server.clock().advanceMinutes(Duration.between(now, noon).toMinutes());
    browser.post("/en/quizzes/" + QUIZ, "answer", "2");
    server.clock().advanceMinutes(5 * 60);

    assertThat(ReviewForm.of(browser.with("zone", "Nowhere/Land"), QUIZ).answer("2"))
        .has(mainText("due again tomorrow"));
    assertThat(ReviewForm.of(browser.with("zone", "Asia/Shanghai"), QUIZ).answer("2"))
        .has(mainText("due again in 3 days"));
  }

  @Test
  void incompleteOrImpossibleAnswerIsNotRecorded() {
    browser.post("/en/experiments/saga/orchestrator-restart");
    ReviewForm form = ReviewForm.of(browser, "saga/log-order");

    assertThat(form.answer("1", "1", "2", "3", "4", "5"))
        .has(mainText("a different number"))
        .has(noElement(".quiz-why"));
    assertThat(form.answer("9")).has(mainText("answer", "9")).has(noElement(".review-verdict"));
    assertThat(
            browser
                .post("/en/experiments/saga/orchestrator-restart?prediction=maybe")
                .getStatus()
                .value())
        .isEqualTo(400);
    assertThat(browser.body("/api/progress")).contains("\"unsolved\":[]");
    assertThat(form.answer("1", "2", "3", "4", "5", "6"))
        .has(mainTextInOrder("Not correct", "Step 1", "Step 6"));
  }

  @Test
  void reviewIsMovedExportedAndDeleted() throws IOException {
    makeMistake(browser);
    TestTerm term = TestTerm.create(server);

    Browser account = term.signIn(browser);

    assertThat(account.body("/en/mine")).has(mainText("1 question to try again"));
    assertThat(exported(account)).contains(QUIZ + ",false,0");
    Browser other = server.browser();
    makeMistake(other);
    Browser sameVisitor = server.browser().with("visitor", other.cookie("visitor"));
    other.post("/en/mine/deletion", "sure", "yes");
    assertThat(sameVisitor.body("/en/review")).has(mainText("nothing to review yet"));
  }

  private static void makeMistake(Browser learner) {
    learner.post("/en/quizzes/" + QUIZ, "answer", "1", "mistake", "true");
  }

  private static String exported(Browser learner) throws IOException {
    byte[] zip =
        learner
            .to("GET", "/api/mine.zip")
            .exchange()
            .expectBody(byte[].class)
            .returnResult()
            .getResponseBody();
    try (ZipInputStream in =
        new ZipInputStream(new ByteArrayInputStream(Objects.requireNonNull(zip)))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (entry.getName().endsWith("review.csv")) {
          return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
      }
    }
    return "";
  }

  private static Verdict fourStages(Submission submission) {
    Exercise exercise = Shipped.catalogue().exercise(RAFT).orElseThrow();
    List<String> passed =
        exercise.familiesByStage().stream().limit(4).flatMap(List::stream).toList();
    Verdict it = ScriptedGrader.passed(submission);
    return new Verdict(
        it.exercise(),
        it.exerciseVersion(),
        1,
        1,
        it.jdk(),
        it.codeHash(),
        it.secret(),
        Verdict.Kind.FAILED,
        it.reason(),
        40,
        List.of(),
        it.families().stream()
            .map(one ->
                new FamilyResult(
                    one.id(), false, passed.contains(one.id()), 0, null, null, null, 1, 1))
            .toList(),
        null,
        it.says(),
        it.steps(),
        "d19e57",
        it.millis());
  }
}
