package dev.faultline.server.exercise;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.elementsInOrder;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.grader.Verdict.FamilyResult;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.FailingRun;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Stage progress in verdicts, and shared verdict links.
@Tag("slow")
class SharedVerdictTest {

  private static final String EXERCISE = "paxos/acceptor";
  private static final String NO_STAGE = "class Secretive { /* nothing holds */ }";
  private static final String ONE_STAGE = "class Secretive { /* calm */ }";
  private static final String FIRST_SUCCESS = "Stage 1 passed. Next: A Prepare is lost";

  private static TestServer server;

  @BeforeAll
  static void start() {
    server = SharedServers.scripted(ScriptedGrader.immediate(SharedVerdictTest::verdict));
  }

  @Test
  void sameCodeGetsTheSameHeadlineAndARegressionIsMarked() {
    Browser learner = server.browser();

    String noStage = page(learner, grade(learner, NO_STAGE));
    UUID first = grade(learner, ONE_STAGE);
    String again = page(learner, grade(learner, ONE_STAGE));

    assertThat(noStage).has(elementWithText("b", "Failed")).has(noText("Regression"));
    assertThat(List.of(page(learner, first), again))
        .allSatisfy(it ->
            assertThat(it)
                .has(
                    elementsInOrder(
                        ".stages-passed:matches(^Stage 1 passed$)",
                        "b:matches(^Stage 2 failed: A Prepare is lost$)",
                        ".headline"))
                .has(noText("Regression")));
    assertThat(learner.get("/api/submissions/" + first + "?lang=en").getResponseBody())
        .contains("\"says\":\"" + FIRST_SUCCESS + "\"", "\"verdict\":\"failed\"");
    assertThat(page(learner, grade(learner, NO_STAGE)))
        .has(elementWithText("b", "Failed"))
        .has(elements("[data-number=1][data-regressed]"));
  }

  @Test
  void sharedLinkShowsOnlyTheVerdictUntilRevoked() {
    Browser owner = server.browser();
    UUID id = grade(owner, ONE_STAGE);
    String path = "/en/submissions/" + id;
    assertThat(server.browser().get(path).getStatus().value()).isEqualTo(404);

    owner.sendJson("POST", path + "/shared", "{}");
    String link = page(owner, id).replaceAll("(?s).*href=\"(/en/shared/[^\"]+)\".*", "$1");
    String sharedPage = Objects.requireNonNull(server.browser().get(link).getResponseBody());

    assertThat(sharedPage)
        .has(elements(".headline", ".counterexample", "[data-family=calm]"))
        .has(noElement(".sharing"))
        .doesNotContain("Secretive", id.toString());
    owner.sendJson("POST", path + "/shared/back", "{}");
    assertThat(server.browser().get(link).getStatus().value()).isEqualTo(404);
  }

  private static UUID grade(Browser learner, String source) {
    UUID id = learner.submitForId(EXERCISE, source);
    learner.get("/en/submissions/" + id + "/events");
    return id;
  }

  private static String page(Browser learner, UUID id) {
    return Objects.requireNonNull(learner.get("/en/submissions/" + id).getResponseBody());
  }

  /// Fails on the second family, and on the first one too unless the source says otherwise.
  private static Verdict verdict(Submission submission) {
    Verdict failed = FailingRun.verdictOn(submission);
    if (!submission.files().getFirst().text().contains("calm")) {
      return failed;
    }
    FamilyResult failure = failed.families().getFirst();
    List<FamilyResult> families = new ArrayList<>();
    families.add(new FamilyResult(failure.id(), true, true, 10, null, null, null, 1, 1));
    families.add(
        new FamilyResult(
            "lossy", true, false, 10, failure.kind(), failure.property(), failure.says(), 1, 1));
    return new Verdict(
        failed.exercise(),
        failed.exerciseVersion(),
        failed.engineVersion(),
        failed.graderVersion(),
        failed.jdk(),
        failed.codeHash(),
        failed.secret(),
        failed.verdict(),
        failed.reason(),
        10,
        failed.compile(),
        families,
        failed.counterexample(),
        failed.says(),
        failed.steps(),
        failed.digest(),
        failed.millis());
  }
}
