package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.Html.oneElement;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.CaseDesign;
import dev.faultline.content.model.ContentNamespace;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestCase;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.AssignmentTable;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.util.HtmlUtils;

/// Cases follow the rules of assignments.
@Tag("integration")
class CaseAssignmentTest {

  private static final String OWN_CASE =
      """
      kind: case
      title: { en: Paid twice }
      task: { en: Charge every customer once. }
      choices:
        payment-timeout: { 500ms: 0, 200ms: 0, 2s: 0 }
        payment-retries: { 1: 0, none: 0 }
        idempotency: { off: 0, on: 1 }
        payment-breaker: { off: 0, on: 1 }
      budget: 2
      require: { double-charges: 0, checkouts: 95% }
      scenarios:
        slow: { faults: [slow payment 6x at 8s], visible: true }
        errors: { faults: [errors payment 12% at 5s] }
      reference: { payment-timeout: 2s, idempotency: on }
      teaches: [payment-timeout, idempotency]
      explanation: { en: A key makes the retry safe. }
      """;

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestTerm term = TestTerm.create(server);
  private final Browser learner = term.learner();
  private final TestCase study = TestCase.of(server, TestCase.FIRST);

  @Test
  void practiceCountsAnEarlierPassAndNoLaterFailure() {
    study.submit(learner, study.right());
    assertThat(term.teacher().body(term.page() + "/assignments/" + term.course().assignment().id()))
        .has(elements("[value='" + study.item() + "']"));
    String practice = term.assign(study.item());
    String exam = term.assign(study.item(), "assessed", "true");

    study.submit(learner, study.wrong());

    assertThat(term.grade(practice)).isEqualTo(100);
    assertThat(term.grade(exam)).isZero();
    assertThat(learner.body(term.page()))
        .has(mainText("Solved ", "It did not pass."))
        .has(links(study.page()));
  }

  @Test
  void onlyANewDesignUsesAnAttempt() {
    String exam = term.assign(study.item(), "assessed", "true", "maxAttempts", "2");

    learner.body(study.page() + "/design?" + study.right().query() + "&show=run");
    study.submit(learner, study.wrong(), study.wrong(), study.otherWrong(), study.wrong());

    assertThat(learner.body(study.page() + "/design")).has(mainText("Attempts used: 2 of 2"));
    assertThat(study.post(learner, study.right()).getStatus().value()).isEqualTo(409);
    assertThat(term.grade(exam)).isZero();
    assertThat(learner.body("/api/progress?lang=en")).doesNotContain("\"solved");

    term.extend(exam, "extraAttempts", "1");
    study.submit(learner, study.right());
    assertThat(term.grade(exam)).isEqualTo(100);
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "false"})
  void latePassLosesThePenaltyUntilAnExtension(String assessed) {
    String id =
        term.assign(study.item(), "assessed", assessed, "lateDays", "1", "latePercent", "10");
    study.submit(learner, study.wrong());
    term.waitMinutes(120);

    study.submit(learner, study.right());

    assertThat(term.grade(id)).isEqualTo(90);
    term.extend(id, "due", term.in(5));
    assertThat(term.grade(id)).isEqualTo(100);
  }

  @Test
  void timedAssessmentTakesDesignsOnlyWhileItsTimerRuns() {
    String exam = term.assign(study.item(), "assessed", "true", "limitMinutes", "10");

    study.submit(learner, study.right());
    term.start(exam);
    study.submit(learner, study.wrong());
    term.waitMinutes(15);

    assertThat(study.post(learner, study.right()).getStatus().value()).isEqualTo(409);
    assertThat(term.grade(exam)).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "false"})
  void withheldResultShowsNowhereAndTheLastDesignCounts(String assessed) {
    String id = term.assign(study.item(), "assessed", assessed, "withholds", "on");
    TestTerm other = term.withNewLearner("Max");

    study.submit(learner, study.wrong(), study.right());
    study.submit(other.learner(), study.right(), study.wrong());

    assertThat(term.record(id).isPending()).isTrue();
    assertThat(term.record(id).percent()).isZero();
    assertThat(learner.body(term.page()))
        .has(mainText("The result appears at the deadline."))
        .has(noText("Solved "));
    assertThat(learner.body("/en/assigned?kind=CASE&id=" + TestCase.FIRST))
        .has(mainText("Only your last design counts."));
    assertThat(learner.body("/api/progress?lang=en"))
        .contains("started")
        .doesNotContain("\"solved");
    assertThat(learner.export().get("cases.csv")).contains("withheld").doesNotContain("passed");
    assertThat(learner.post(study.page() + "/reveal").getStatus().value()).isEqualTo(403);

    term.waitMinutes(90);

    assertThat(term.grade(id)).isEqualTo(100);
    assertThat(other.grade(id)).isZero();
    assertThat(learner.body("/api/progress?lang=en")).contains("\"solved");
  }

  @Test
  void laterAssignmentDoesNotWithholdAClosedGradeAgain() {
    String first = term.assign(study.item(), "withholds", "on");
    study.submit(learner, study.right());
    term.waitMinutes(90);

    term.assign(study.item(), "assessed", "true", "withholds", "on");
    study.submit(learner, study.wrong());

    assertThat(term.record(first).isPending()).isFalse();
    assertThat(term.grade(first)).isEqualTo(100);
  }

  @Test
  void withheldDesignStaysWithheldAndCountsAfterTheAccountIsDeleted() {
    String id = term.assign(study.item(), "withholds", "on");
    study.submit(learner, study.right());

    learner.post("/en/mine/deletion", "sure", "yes");

    assertThat(term.grade(id)).isZero();
    term.waitMinutes(90);
    assertThat(term.grade(id)).isEqualTo(100);
    assertThat(staffPage()).has(links(study.link(study.right())));
  }

  @Test
  void teamSharesItsAttemptsAndItsPass() {
    TestTerm mate = term.withNewLearner("Max");
    String exam =
        term.assign(study.item(), "assessed", "true", "teamSize", "2", "maxAttempts", "2");
    term.moveTo(exam, "Red");
    mate.moveTo(exam, "Red");

    study.submit(learner, study.wrong());
    study.submit(mate.learner(), study.wrong(), study.right());

    assertThat(study.post(learner, study.otherWrong()).getStatus().value()).isEqualTo(409);
    assertThat(term.grade(exam)).isEqualTo(100);
    assertThat(mate.grade(exam)).isEqualTo(100);
    assertThat(staffPage()).has(links(study.link(study.right())));
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "false"})
  void staffOpenEachDesignAndSeeARevealedDebrief(String assessed) {
    assertThat(learner.post(study.page() + "/reveal").getStatus().value()).isEqualTo(303);
    String id = term.assign(study.item(), "assessed", assessed);
    assertThat(term.grade(id)).isZero();

    study.submit(learner, study.wrong(), study.right());

    assertThat(staffPage()).has(mainText("Revealed the solution at"));
    for (CaseDesign design : new CaseDesign[] {study.wrong(), study.right()}) {
      assertThat(staffPage()).has(oneElement("[href*='" + study.link(design) + "']"));
      term.teacher().body(study.link(design));
    }
    assertThat(term.teacher().body(term.page() + "/progress?assignment=" + id))
        .has(mainText("Case · ", "✓⚑"));
  }

  @Test
  void courseOwnCaseIsHiddenUntilItOpensAndMovesWithACopy() {
    TestAuthor author = new TestAuthor(server, term.course());
    author.addLesson();
    author.save(TestAuthor.FOLDER + "/twice/exercise.yaml", "", OWN_CASE);
    author.edit(TestAuthor.TEXT, it -> it + "\n:::exercise twice\n");
    String id = author.published() + "/twice";
    String exam =
        term.assign("CASE:" + id, "assessed", "true", "opens", term.in(10), "due", term.in(60));
    author.trustCases();
    author.publish();
    TestCase own = TestCase.of(server, id);
    String lesson = "/en/lessons/" + author.published();

    assertThat(learner.body(lesson)).doesNotContain("Charge every customer once.");
    assertThat(learner.body("/en/search?q=every+customer+once")).doesNotContain("Paid twice");
    assertThat(learner.get(own.page()).getStatus().value()).isEqualTo(403);
    assertThat(own.post(learner, own.right()).getStatus().value()).isEqualTo(403);

    term.waitMinutes(20);
    own.submit(learner, own.right());

    assertThat(learner.body(lesson))
        .has(mainText("Charge every customer once."))
        .has(links(own.page()));
    assertThat(learner.body("/en/search?q=Paid+twice")).has(links(lesson));
    assertThat(learner.body("/en/mine")).has(mainText("Paid twice"));
    assertThat(term.grade(exam)).isEqualTo(100);
    assertThat(server.browser().body("/en/lessons")).doesNotContain("Paid twice");
    assertThat(server.browser().get(own.link(own.right())).getStatus().value()).isNotEqualTo(200);

    UUID copy = copyCourse();
    assertThat(server.context().getBean(AssignmentTable.class).of(copy))
        .flatMap(it -> it.items().stream().map(item -> item.key().toString()).toList())
        .contains("CASE:" + ContentNamespace.published(copy).qualify("my-retries") + "/twice");
  }

  private String staffPage() {
    return HtmlUtils.htmlUnescape(term.teacher().body(term.learnerPage()));
  }

  private UUID copyCourse() {
    String page =
        String.valueOf(
            term.teacher()
                .post(term.page() + "/copy", "title", "Next", "firstDay", "2100-01-01")
                .getResponseHeaders()
                .getLocation());
    return UUID.fromString(page.split("[/?]", -1)[3]);
  }
}
