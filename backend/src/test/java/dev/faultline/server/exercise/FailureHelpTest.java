package dev.faultline.server.exercise;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.elementsInOrder;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noLink;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.ScenarioFamilySpec;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.grader.Verdict.FamilyResult;
import dev.faultline.infrastructure.visitor.UserRecords;
import dev.faultline.infrastructure.web.content.ContentSnapshotHolder;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.FailingRun;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TokenClient;
import dev.faultline.sim.Property;
import dev.faultline.sim.Sentence;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Verdicts by stage, and the help beside a failure. The scripted grader fails every family that
/// the submitted source names; `hidden:NAME` fails it in a hidden run, and `absent:NAME` gives the
/// verdict of an earlier version without it.
@Tag("integration")
class FailureHelpTest {

  private static final String COFFEE = "hello-fault/coffee";
  private static final List<Submission> GRADED = new CopyOnWriteArrayList<>();
  private static final ScriptedGrader GRADER = ScriptedGrader.immediate(FailureHelpTest::verdict);

  private static TestServer server;
  private Browser learner;

  @BeforeAll
  static void start() {
    server = SharedServers.scripted(GRADER);
  }

  @BeforeEach
  void reset() {
    GRADER.restoreJail();
    GRADED.clear();
    learner = server.browser();
  }

  @Test
  void verdictShowsPassedStageFirstAndCollapsesLaterOnes() {
    String page = learner.body(graded(COFFEE, "run", "request-lost reply-lost storm"));

    assertThat(page)
        .has(elements("[data-stage=2]", "details.later-stages"))
        .has(
            elementsInOrder(
                ":containsOwn(Stage 1 passed)",
                ":containsOwn(Stage 2 failed)",
                ".headline",
                "[data-family=request-lost]",
                ":containsOwn(Later stages: 3)",
                "[data-family=reply-lost]"));
    assertThat(learner.body("/en/mine/history"))
        .has(mainText("1 of 5 stages passed"))
        .has(noText("Failed"));
  }

  @Test
  void failureShowsTheRulesSoFarAndTheHintsOfItsStage() {
    String first = learner.body(graded(COFFEE, "run", "calm"));
    String second = learner.body(graded(COFFEE, "run", "request-lost"));

    assertThat(first)
        .has(mainText("Violated rule", "must complete every call", "Add one line"))
        .has(noText("within 500 ms"));
    assertThat(second)
        .has(mainText("must complete every call", "within 500 ms", "Set a timer"))
        .doesNotContain("Add one line", "at most once");
  }

  @Test
  void conditionalHintIsOfferedOnlyForItsProperty() {
    String hint = "Keep two fields";
    TokenClient ide = TokenClient.create(server, learner);
    URI verdict =
        Objects.requireNonNull(
            ide.post("paxos/acceptor", "class MyAcceptor {}").getResponseHeaders().getLocation());
    String url = "/en/submissions/" + verdict.getPath().replaceAll(".*/", "");
    learner.get(url + "/events");

    assertThat(learner.body(url)).has(mainText(hint));
    assertThat(ide.get(verdict + "&lang=en").getResponseBody()).contains("Hint:\n" + hint);
    assertThat(ide.get(verdict + "&lang=en&help=try").getResponseBody())
        .contains("If you want a hint")
        .doesNotContain(hint);
    assertThat(learner.body(graded("paxos/acceptor", "run", "calm")))
        .has(mainText("Stage 1 of"))
        .doesNotContain(hint);
  }

  @Test
  void failedVisibleScenarioIsRerunWithoutHiddenSeeds() {
    String url = graded(COFFEE, "submit", "request-lost reply-lost");
    assertThat(learner.body(url)).has(links(url + "/scenarios/reply-lost"));

    String opened = learner.body(url + "/scenarios/reply-lost");

    assertThat(opened)
        .has(mainText("Stage 3 of 5"))
        .has(elements(".counterexample"))
        .has(links(url + "/scenarios/request-lost"))
        .has(noLink(url + "/solution"));
    assertThat(GRADED.getLast().mode()).isEqualTo(Submission.Mode.RUN);
    assertThat(GRADED.getLast().exercise().families())
        .extracting(ScenarioFamilySpec::id)
        .containsExactly("reply-lost");
  }

  @Test
  void hiddenPassedAndUnknownScenariosCannotBeOpened() {
    String url = graded(COFFEE, "submit", "request-lost hidden:late");

    assertThat(learner.body(url)).has(noLink("/scenarios/"));
    for (String family : List.of("late", "calm", "nothing")) {
      assertThat(status(learner, url + "/scenarios/" + family)).as(family).isEqualTo(404);
    }
    assertThat(GRADED).hasSize(1);
  }

  @Test
  void scenarioIsNotRerunWhileTheJailIsIncomplete() {
    String url = graded(COFFEE, "run", "calm late");

    GRADER.removeJailLayer("outer landlock");

    assertThat(status(learner, url + "/scenarios/late")).isEqualTo(403);
    assertThat(learner.post(url + "/debug").getStatus().value()).isEqualTo(403);
  }

  @Test
  void solutionIsShownOnlyAfterItsRevealIsRecorded() {
    String solution = graded(COFFEE, "run", "request-lost") + "/solution";
    assertThat(status(learner, solution)).isEqualTo(404);
    assertThat(learner.body("/en/mine/history")).has(noText("solutions viewed"));

    learner.sendJson("POST", solution, "{}");

    assertThat(learner.body(solution))
        .has(mainText("Worked solution of stage 2", "RETRY_MICROS"))
        .doesNotContain("replies");
    assertThat(learner.body("/en/mine/history")).has(mainText("Worked solutions viewed: stage 2"));
    assertThat(status(server.browser(), solution)).isEqualTo(404);
    assertThat(status(learner, graded(COFFEE, "run", "late") + "/solution")).isEqualTo(404);
  }

  @Test
  void patchedSolutionShowsOnlyItsStageAndKeepsTheDraft() {
    String milestone = "replicated-store/database";
    String url = graded(milestone, "run", "election");
    learner.saveDraft(milestone, "class Mine {}");
    assertThat(learner.body(url)).has(mainText("new work on those earns no points"));
    assertThat(status(learner, url + "/solution")).isEqualTo(404);

    learner.sendJson("POST", url + "/solution", "{}");

    assertThat(learner.body(url + "/solution"))
        .has(mainText("previous milestone", "Raft.java (new)", "Whole files", "Store.java"))
        .has(elements(".line.added"))
        .doesNotContain("Leader.java");
    assertThat(learner.body("/drafts/" + milestone)).contains("class Mine");
  }

  @Test
  void earlierVerdictAndProgressCoverTheStagesThatWereAddedBeforeAPassedOne() {
    String url = graded(COFFEE, "submit", "absent:calm absent:reply-lost absent:late lossy");

    assertThat(learner.body(url))
        .has(mainText("Stages 1–2 passed", "Stage 4 failed"))
        .has(elements("[data-state=passed][data-number=1]"));
    assertThat(learner.body("/api/progress")).contains("\"passedStages\":2", "\"score\":20");
    assertThat(learner.body(graded(COFFEE, "run", "calm"))).has(noText("Regression"));
    assertThat(learner.body(graded(COFFEE, "run", "request-lost"))).has(mainText("Regression"));
  }

  @Test
  void progressDoesNotCoverAFailedStageBeforeAPassedOne() {
    graded(COFFEE, "submit", "calm late");

    assertThat(learner.body("/api/progress")).contains("\"passedStages\":0");
  }

  @Test
  void sharedVerdictHasNoLinksToTheSubmission() {
    String url = graded(COFFEE, "run", "calm late");
    learner.sendJson("POST", url + "/shared", "{}");
    String link = learner.body(url).replaceAll("(?s).*href=\"(/en/shared/[^\"]+)\".*", "$1");

    assertThat(server.browser().body(link)).has(mainText("Violated rule")).doesNotContain(url);
  }

  @Test
  void openedRunsAndRevealsAreMovedAndDeletedWithTheVisitor() {
    JdbcClient jdbc = server.context().getBean(JdbcClient.class);
    String url = graded(COFFEE, "run", "calm lossy");
    String run =
        learner
            .body(url + "/scenarios/lossy")
            .replaceAll("(?s).*href=\"(/en/runs/[0-9a-f]+)\".*", "$1");
    learner.sendJson("POST", url + "/solution", "{}");
    assertThat(learner.body(run)).has(links("/en/lessons/hello-fault"));
    UUID visitor =
        jdbc.sql("select visitor from submission where id = ?")
            .param(UUID.fromString(url.replaceAll(".*/", "")))
            .query(UUID.class)
            .single();
    UUID other = new UUID(9, 9);
    var records = server.context().getBeansOfType(UserRecords.class).values();
    var reveals = jdbc.sql("select stage from solution_reveal where visitor = ?").param(other);

    records.forEach(each -> each.move(visitor, other));
    assertThat(reveals.query(Integer.class).list()).containsExactly(1);
    records.forEach(each -> each.delete(other));

    assertThat(reveals.query(Integer.class).list()).isEmpty();
    assertThat(status(learner, run)).isEqualTo(404);
  }

  /// The page of a graded submission.
  private String graded(String exercise, String mode, String failing) {
    URI page =
        Objects.requireNonNull(
            learner.submit(exercise, failing, mode).getResponseHeaders().getLocation());
    String url = "/en/submissions/" + page.getPath().replaceAll(".*/", "");
    learner.get(url + "/events");
    return url;
  }

  private static int status(Browser browser, String path) {
    return browser.get(path).getStatus().value();
  }

  private static Verdict verdict(Submission submission) {
    // The server also grades the starter, to learn which scenarios earn nothing.
    var catalogue = server.context().getBean(ContentSnapshotHolder.class).current().catalogue();
    if (submission
        .files()
        .getFirst()
        .text()
        .equals(catalogue.exercise(COFFEE).orElseThrow().starter())) {
      return ScriptedGrader.passed(submission);
    }
    GRADED.add(submission);
    if (submission.files().getFirst().text().contains("class MyAcceptor")) {
      return FailingRun.verdictOn(submission);
    }
    List<String> failing = List.of(submission.files().getFirst().text().split(" "));
    Sentence message = Sentence.of("property.answered");
    List<FamilyResult> results =
        submission.exercise().families().stream()
            .filter(family -> family.isIn(submission.mode()))
            .filter(family -> !failing.contains("absent:" + family.id()))
            .map(family -> {
              boolean hidden = failing.contains("hidden:" + family.id());
              return hidden || failing.contains(family.id())
                  ? new FamilyResult(
                      family.id(),
                      hidden,
                      false,
                      1,
                      Property.Kind.LIVENESS,
                      "answered",
                      message,
                      1,
                      1)
                  : new FamilyResult(family.id(), false, true, 1, null, null, null, 1, 1);
            })
            .toList();
    String first = results.stream().filter(it -> !it.passed()).findFirst().orElseThrow().id();
    // Each family of each source has a run of its own, so that no other test's visitor keeps it.
    var run = FailingRun.ofRetries(1 + Math.floorMod((first + failing).hashCode(), 50));
    Verdict base = FailingRun.verdictOn(submission);
    return new Verdict(
        base.exercise(),
        failing.getFirst().startsWith("absent:") ? "earlier" : base.exerciseVersion(),
        base.engineVersion(),
        base.graderVersion(),
        base.jdk(),
        base.codeHash(),
        base.secret(),
        base.verdict(),
        base.reason(),
        20,
        List.of(),
        results,
        new Verdict.Counterexample(first, run.json(), run.violationAt(), message),
        message,
        base.steps(),
        base.digest(),
        base.millis());
  }
}
