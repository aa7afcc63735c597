package dev.faultline.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What passed is looked at again, and may be taken back.
@Tag("slow")
class ExtendedCheckWorkerTest {

  private static final String EXERCISE = "paxos/acceptor";
  private static final String SUBTLE = "class A { /* subtle */ }";
  private static final String RIGHT = "class A {}";

  @TempDir private Path data;

  @Test
  void whatIsTakenBackIsShownWithItsRunAndNoLongerReached() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.willing();
    grader.lookAgainWith(ExtendedCheckWorkerTest::found);
    TestServer server = SharedServers.scripted(grader);
    Browser learner = server.browser();
    UUID subtle = judged(learner, SUBTLE);
    UUID right = judged(server.browser(), RIGHT);
    awaitLooks(grader, server);

    assertThat(page(learner, subtle))
        .contains("data-kind=\"failed\"", "data-look=\"broke\"", "class=\"counterexample\"")
        .doesNotContain("/comparison");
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
  void pageThatWaitsForItGetsTheWholeSubmissionAnewOnlyWhereItIsTakenBack()
      throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.willing();
    grader.lookAgainWith(ExtendedCheckWorkerTest::found);
    TestServer server = SharedServers.scripted(grader);
    Browser learner = server.browser();
    UUID right = judged(learner, RIGHT);
    UUID subtle = judged(learner, SUBTLE);
    awaitLooks(grader, server);

    var held = learner.get("/en/submissions/" + right + "/second-look");
    var broke = learner.get("/en/submissions/" + subtle + "/second-look");

    assertThat(held.getResponseBody())
        .contains("data-look=\"held\"", "The extended check fuzzed")
        .doesNotContain("hx-get");
    assertThat(held.getResponseHeaders().containsHeader("HX-Retarget")).isFalse();
    assertThat(broke.getResponseBody()).contains("data-kind=\"failed\"");
    assertThat(broke.getResponseHeaders().getFirst("HX-Retarget"))
        .isEqualTo("#submission-" + subtle);
  }

  @Test
  void whatIsDueWhenTheServerStopsIsDoneAfterTheNextStart() throws InterruptedException {
    ScriptedGrader endless = ScriptedGrader.willing();
    endless.lookAgainWith(ExtendedCheckWorkerTest::waitsForTheEnd);
    Browser learner;
    UUID id;
    try (TestServer server = TestServer.start(data, endless)) {
      learner = server.browser();
      id = judged(learner, SUBTLE);
      endless.lookedAt();
      assertThat(page(learner, id)).contains("data-look=\"due\"", "data-kind=\"passed\"");
    }

    ScriptedGrader grader = ScriptedGrader.willing();
    grader.lookAgainWith(ExtendedCheckWorkerTest::found);
    try (TestServer server = TestServer.start(data, grader)) {
      assertThat(grader.lookedAt().files().getFirst().text()).isEqualTo(SUBTLE);
      judged(server.browser(), RIGHT);
      grader.lookedAt();
      Browser again = server.browser().with("visitor", learner.cookie("visitor"));
      assertThat(page(again, id)).contains("data-look=\"broke\"");
    }
  }

  @Test
  void passThatFailsInAFreshProcessIsTakenBackWithoutAHunt() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.willing();
    grader.confirmWith(ExtendedCheckWorkerTest::found);
    TestServer server = SharedServers.scripted(grader);
    Browser learner = server.browser();
    UUID forged = judged(learner, SUBTLE);
    judged(server.browser(), RIGHT);

    assertThat(grader.lookedAt().files().getFirst().text()).isEqualTo(RIGHT);
    assertThat(page(learner, forged)).contains("data-kind=\"failed\"", "data-look=\"broke\"");
    assertThat(learner.get("/api/progress").getResponseBody()).doesNotContain("\"state\":\"done\"");
  }

  @Test
  void passWithoutAnAdversaryIsConfirmedTooAndNothingIsSaidOfOne() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.willing(ScriptedGrader::passedUnhunted);
    grader.confirmWith(ExtendedCheckWorkerTest::found);
    try (TestServer server = TestServer.start(data, grader)) {
      Browser learner = server.browser();
      UUID forged = judged(learner, SUBTLE);
      UUID right = judged(learner, RIGHT);
      grader.lookedAt();
      judged(server.browser(), RIGHT);
      grader.lookedAt();
      grader.confirmWith(ExtendedCheckWorkerTest::waitsForTheEnd);
      UUID due = judged(learner, RIGHT + " ");

      assertThat(page(learner, forged))
          .contains("data-kind=\"failed\"", "failed the extended check");
      assertThat(page(learner, right)).contains("A second grading confirmed the pass");
      assertThat(page(learner, due)).contains("All runs are being repeated");
    }
  }

  @Test
  @Timeout(120)
  void looksThatEndInAFaultOfOursAreMadeAgainWithoutARestart() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.willing();
    AtomicBoolean hasThrown = new AtomicBoolean();
    grader.loseConfirmation();
    grader.confirmWith((submission, first) -> {
      if (submission.files().getFirst().text().equals(RIGHT) && !hasThrown.getAndSet(true)) {
        throw new IllegalStateException("ours");
      }
      return first;
    });
    grader.lookAgainWith(ExtendedCheckWorkerTest::found);
    TestServer server = SharedServers.scripted(grader);
    Browser learner = server.browser();
    UUID lost = judged(learner, SUBTLE);
    UUID thrown = judged(learner, RIGHT);
    awaitLooks(grader, server);

    assertThat(page(learner, lost)).contains("data-look=\"broke\"");
    assertThat(page(learner, thrown)).contains("data-look=\"held\"");
  }

  @Test
  void whatWasRightBeforeStaysReached() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.willing();
    grader.lookAgainWith(ExtendedCheckWorkerTest::found);
    TestServer server = SharedServers.scripted(grader);
    Browser learner = server.browser();
    judged(learner, RIGHT);
    judged(learner, SUBTLE);
    awaitLooks(grader, server);

    assertThat(learner.get("/api/progress").getResponseBody()).contains("\"state\":\"done\"");
  }

  /// Looks come one after another: when that at a third begins, those at the others are over.
  private static void awaitLooks(ScriptedGrader grader, TestServer server)
      throws InterruptedException {
    grader.lookedAt();
    grader.lookedAt();
    judged(server.browser(), RIGHT);
    grader.lookedAt();
  }

  private static Verdict found(Submission submission, Verdict first) {
    return submission.files().getFirst().text().equals(SUBTLE)
        ? FailingRun.verdictOn(submission)
        : first;
  }

  private static Verdict waitsForTheEnd(Submission submission, Verdict first) {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return first;
  }

  private static UUID judged(Browser learner, String source) {
    UUID id = learner.submitted(EXERCISE, source);
    learner.get("/en/submissions/" + id + "/events");
    return id;
  }

  private static String page(Browser learner, UUID id) {
    return Objects.requireNonNull(learner.get("/en/submissions/" + id).getResponseBody());
  }
}
