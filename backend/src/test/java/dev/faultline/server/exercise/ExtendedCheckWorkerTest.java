package dev.faultline.server.exercise;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noLink;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.FailingRun;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A pass gets an extended check, which may revoke it.
@Tag("slow")
class ExtendedCheckWorkerTest {

  private static final String EXERCISE = "paxos/acceptor";
  private static final String SUBTLE = "class A { /* subtle */ }";
  private static final String RIGHT = "class A {}";

  @TempDir private Path data;

  @Test
  void revokedPassShowsCounterexampleAndLosesProgress() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.immediate();
    grader.setExtendedCheck(ExtendedCheckWorkerTest::failIfSubtle);
    TestServer server = SharedServers.scripted(grader);
    Browser learner = server.browser();
    UUID subtle = submitAndWait(learner, SUBTLE);
    UUID right = submitAndWait(server.browser(), RIGHT);
    awaitChecks(grader, server);

    assertThat(page(learner, subtle))
        .has(elements("[data-kind=failed]", "[data-look=broke]", ".counterexample"))
        .has(noLink("/comparison"));
    assertThat(learner.get("/api/submissions/" + subtle).getResponseBody())
        .contains("\"secondLook\":\"broke\"", "\"verdict\":\"failed\"");
    assertThat(learner.get("/api/progress").getResponseBody())
        .contains("\"state\":\"begun\"")
        .doesNotContain("\"state\":\"done\"");
    assertThat(
            server.browser().get("/en/submissions/" + right + "/second-look").getStatus().value())
        .isEqualTo(404);
  }

  @Test
  void pollReplacesSubmissionOnlyIfRevoked() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.immediate();
    grader.setExtendedCheck(ExtendedCheckWorkerTest::failIfSubtle);
    TestServer server = SharedServers.scripted(grader);
    Browser learner = server.browser();
    UUID right = submitAndWait(learner, RIGHT);
    UUID subtle = submitAndWait(learner, SUBTLE);
    awaitChecks(grader, server);

    var confirmed = learner.get("/en/submissions/" + right + "/second-look");
    var revoked = learner.get("/en/submissions/" + subtle + "/second-look");

    assertThat(confirmed.getResponseBody())
        .has(elements("[data-look=held]"))
        .has(mainText("The extended check fuzzed"))
        .has(noElement("[hx-get]"));
    assertThat(confirmed.getResponseHeaders().containsHeader("HX-Retarget")).isFalse();
    assertThat(revoked.getResponseBody()).has(elements("[data-kind=failed]"));
    assertThat(revoked.getResponseHeaders().getFirst("HX-Retarget"))
        .isEqualTo("#submission-" + subtle);
  }

  @Test
  @Tag("integration")
  void pendingCheckResumesAfterRestart() throws InterruptedException {
    ScriptedGrader endless = ScriptedGrader.immediate();
    endless.setExtendedCheck(ExtendedCheckWorkerTest::blockForever);
    Browser learner;
    UUID id;
    try (TestServer server = TestServer.start(data, endless)) {
      learner = server.browser();
      id = submitAndWait(learner, SUBTLE);
      endless.awaitExtendedCheck();
      assertThat(page(learner, id)).has(elements("[data-look=due]", "[data-kind=passed]"));
    }

    ScriptedGrader grader = ScriptedGrader.immediate();
    grader.setExtendedCheck(ExtendedCheckWorkerTest::failIfSubtle);
    try (TestServer server = TestServer.start(data, grader)) {
      assertThat(grader.awaitExtendedCheck().files().getFirst().text()).isEqualTo(SUBTLE);
      submitAndWait(server.browser(), RIGHT);
      grader.awaitExtendedCheck();
      Browser again = server.browser().with("visitor", learner.cookie("visitor"));
      assertThat(page(again, id)).has(elements("[data-look=broke]"));
    }
  }

  @Test
  void failedConfirmationRevokesWithoutFuzzing() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.immediate();
    grader.confirmWith(ExtendedCheckWorkerTest::failIfSubtle);
    TestServer server = SharedServers.scripted(grader);
    Browser learner = server.browser();
    UUID forged = submitAndWait(learner, SUBTLE);
    submitAndWait(server.browser(), RIGHT);

    assertThat(grader.awaitExtendedCheck().files().getFirst().text()).isEqualTo(RIGHT);
    assertThat(page(learner, forged)).has(elements("[data-kind=failed]", "[data-look=broke]"));
    assertThat(learner.get("/api/progress").getResponseBody()).doesNotContain("\"state\":\"done\"");
  }

  @Test
  void passWithoutFuzzerGetsOnlyAConfirmation() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.immediate(ScriptedGrader::passedWithoutFuzzer);
    grader.confirmWith(ExtendedCheckWorkerTest::failIfSubtle);
    TestServer server = SharedServers.scripted(grader);
    Semaphore confirmations = new Semaphore(0);
    try {
      Browser learner = server.browser();
      UUID forged = submitAndWait(learner, SUBTLE);
      UUID right = submitAndWait(learner, RIGHT);
      grader.awaitExtendedCheck();
      submitAndWait(server.browser(), RIGHT);
      grader.awaitExtendedCheck();
      grader.confirmWith((_, first) -> {
        confirmations.acquireUninterruptibly();
        return first;
      });
      UUID pending = submitAndWait(learner, RIGHT + " ");

      assertThat(page(learner, forged))
          .has(elements("[data-kind=failed]"))
          .has(mainText("failed the extended check"));
      assertThat(page(learner, right)).has(mainText("A second grading confirmed the pass"));
      assertThat(page(learner, pending)).has(mainText("All runs are being repeated"));
    } finally {
      confirmations.release();
    }
  }

  @Test
  @Timeout(120)
  void checkIsRetriedAfterInternalError() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.immediate();
    AtomicBoolean hasThrown = new AtomicBoolean();
    grader.loseConfirmation();
    grader.confirmWith((submission, first) -> {
      if (submission.files().getFirst().text().equals(RIGHT) && !hasThrown.getAndSet(true)) {
        throw new IllegalStateException("ours");
      }
      return first;
    });
    grader.setExtendedCheck(ExtendedCheckWorkerTest::failIfSubtle);
    TestServer server = SharedServers.scripted(grader);
    Browser learner = server.browser();
    UUID lost = submitAndWait(learner, SUBTLE);
    UUID thrown = submitAndWait(learner, RIGHT);
    awaitChecks(grader, server);

    assertThat(page(learner, lost)).has(elements("[data-look=broke]"));
    assertThat(page(learner, thrown)).has(elements("[data-look=held]"));
  }

  @Test
  void revocationKeepsEarlierPass() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.immediate();
    grader.setExtendedCheck(ExtendedCheckWorkerTest::failIfSubtle);
    TestServer server = SharedServers.scripted(grader);
    Browser learner = server.browser();
    submitAndWait(learner, RIGHT);
    submitAndWait(learner, SUBTLE);
    awaitChecks(grader, server);

    assertThat(learner.get("/api/progress").getResponseBody()).contains("\"state\":\"done\"");
  }

  /// Checks run sequentially, so the first two have finished once a third starts.
  private static void awaitChecks(ScriptedGrader grader, TestServer server)
      throws InterruptedException {
    grader.awaitExtendedCheck();
    grader.awaitExtendedCheck();
    submitAndWait(server.browser(), RIGHT);
    grader.awaitExtendedCheck();
  }

  private static Verdict failIfSubtle(Submission submission, Verdict first) {
    return submission.files().getFirst().text().equals(SUBTLE)
        ? FailingRun.verdictOn(submission)
        : first;
  }

  private static Verdict blockForever(Submission submission, Verdict first) {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return first;
  }

  private static UUID submitAndWait(Browser learner, String source) {
    UUID id = learner.submitForId(EXERCISE, source);
    learner.get("/en/submissions/" + id + "/events");
    return id;
  }

  private static String page(Browser learner, UUID id) {
    return Objects.requireNonNull(learner.get("/en/submissions/" + id).getResponseBody());
  }
}
