package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.CaseStudy;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestCase;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.CourseMemberTable;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A result belongs to its content and its course, never to a position or a reused name.
@Tag("integration")
class ChangedContentGradesTest {
  private static final String PRICED_CASE =
      """
      kind: case
      title: { en: Paid twice }
      task: { en: Charge every customer once. }
      choices:
        payment-timeout: { 500ms: 0, 2s: 0, 1900ms: 2 }
        payment-retries: { 1: 0, none: 0 }
        idempotency: { off: 0, on: 1 }
      budget: 1
      require: { double-charges: 0, checkouts: 95% }
      scenarios:
        slow: { faults: [slow payment 6x at 8s], visible: true }
        errors: { faults: [errors payment 12% at 5s] }
      reference: { payment-timeout: 2s, idempotency: on }
      teaches: [payment-timeout]
      explanation: { en: A key makes the retry safe. }
      """;

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final OwnQuiz own = OwnQuiz.published(server);
  private final TestAuthor author = own.author();
  private final TestTerm term = own.term();
  private final Browser learner = term.learner();

  @Test
  void answerDoesNotMoveToANewOption() {
    String exam = own.assess("QUIZ:" + own.id("first")).orElseThrow();
    learner.post(own.url("first"), "answer", "1");

    author.edit(
        TestAuthor.TEXT,
        it ->
            it.replaceFirst("- \\[ ] No\\.\n.*\n", "")
                .replace("[x]", "[ ]")
                .replace("look the same.\n", "look the same.\n- [x] Four\n  > Yes.\n"));
    author.publishPrivately();
    assertThat(learner.body(own.url("first"))).has(mainText("Four")).has(noElement("[checked]"));
    term.applyQuizKeys();
    term.waitMinutes(62);

    assertThat(term.grade(exam)).isZero();
    assertThat(learner.body(term.page())).has(mainText("reworded or replaced")).has(noText("Four"));
  }

  @Test
  void regradeSaysWhenAnOptionMayOnlyBeReworded() {
    assertThat(own.assess("QUIZ:" + own.id("first"))).isPresent();
    learner.post(own.url("first"), "answer", "1");

    author.edit(TestAuthor.TEXT, it -> it.replace("[x]", "[ ]").replace("[ ] No.", "[x] Four"));
    author.publishPrivately();

    assertThat(term.teacher().body(term.page() + "/regrade"))
        .has(mainText("reworded or replaced", "100%"))
        .has(noText("Four"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void answeredQuizKeepsItsNameFromAnotherQuestion(boolean isDeletedFirst) {
    own.open("first");
    learner.post(own.url("first"), "answer", "2");
    if (isDeletedFirst) {
      author.edit(TestAuthor.TEXT, _ -> "# Retries\n\nText.\n\n:::exercise call\n");
      author.publishPrivately();
    }

    author.edit(
        TestAuthor.TEXT,
        _ ->
            "# Retries\n\n:::quiz first\nHow many?\n\n- [ ] One\n  > No.\n- [x] Two\n  > Yes.\n:::\n\n:::exercise call\n");
    assertThat(author.post("/publish", "check", author.check().id().toString())).isEqualTo(409);

    author.edit(TestAuthor.TEXT, it -> it.replace("quiz first", "quiz count"));
    author.publishPrivately();
    assertThat(term.grade(term.assign("QUIZ:" + own.id("count")))).isZero();
  }

  @Test
  void practiceInAnUnchangedCopyCountsForItsOriginal() {
    String lab =
        term.assign(
            "QUIZ:" + TestTerm.QUIZ,
            "item",
            "EXERCISE:" + TestTerm.COFFEE,
            "item",
            "CASE:" + TestCase.FIRST);
    String copy = own.publishCopyOfFirstLesson();
    TestCase study = TestCase.of(server, copy + "/charged-twice");

    assertThat(learner.body("/en/lessons/" + copy))
        .has(mainText("New work counts"))
        .has(noText("does not count"));
    assertThat(learner.body("/en/assigned?kind=EXERCISE&id=" + copy + "/coffee"))
        .has(mainText("New work counts"))
        .has(noText("does not count"));
    learner.post("/en/quizzes/" + copy + "/duplicate-request", "answer", "2");
    String pass = term.submit(learner, copy + "/coffee", TestTerm.RIGHT);
    study.submit(learner, study.right());

    assertThat(term.grade(lab)).isEqualTo(100);
    term.saveForLearner("/removal");
    assertThat(term.grade(lab)).isEqualTo(100);
    assertThat(term.teacher().body(pass.replace("/en", term.page()))).has(mainText(TestTerm.RIGHT));
  }

  @Test
  void regradeRunsStoredDesignsAgain() {
    String file = TestAuthor.FOLDER + "/twice/exercise.yaml";
    author.save(file, "", PRICED_CASE);
    author.edit(TestAuthor.TEXT, it -> it + "\n:::exercise twice\n");
    author.trustCases();
    author.publishPrivately();
    TestCase study = TestCase.of(server, own.id("twice"));
    String exam = own.assess(study.item()).orElseThrow();
    TestTerm abel = term.withNewLearner("Abel");
    CaseStudy.Choice timeout = study.study().rules().choices().getFirst();
    study.submit(learner, study.right());
    study.submit(
        abel.learner(), study.right().with(timeout.setting(), timeout.options().getLast()));

    author.edit(
        file,
        it ->
            it.replace("2s: 0, 1900ms: 2", "2s: 2, 1900ms: 0")
                .replace("timeout: 2s", "timeout: 1900ms"));
    author.trustCases();
    author.check();
    assertThat(author.browser().body(author.base() + "/publish"))
        .has(mainText("0% → 100%", "100% → 0%"))
        .has(noText("No existing grade"));
    author.publishPrivately();
    assertThat(List.of(term.grade(exam), abel.grade(exam))).containsExactly(100.0, 0.0);
    assertThat(term.teacher().body(term.page() + "/regrade")).has(mainText("judge differently: 2"));
    term.save("/regrade/cases");

    assertThat(List.of(term.grade(exam), abel.grade(exam))).containsExactly(0.0, 100.0);
  }

  @Test
  void regradeChangesOnlyItsOwnCourse() {
    TestTerm other = TestTerm.create(server);
    CourseMember member =
        CourseMember.of(
            other.course().course().id(),
            term.course().learner().account(),
            CourseMember.CourseRole.LEARNER);
    server.context().getBean(CourseMemberTable.class).insert(member);
    TestCourse its = other.course();
    TestTerm closed =
        new TestTerm(
            server,
            new TestCourse(
                its.course(), its.instructor(), term.course().learner(), member, its.assignment()));
    String earlier = closed.assign("EXERCISE:" + TestTerm.COFFEE);
    String lab = term.assign("EXERCISE:" + TestTerm.COFFEE);
    term.submit(learner, TestTerm.COFFEE, TestTerm.RIGHT);
    // As if an earlier grader had failed that code.
    server
        .context()
        .getBean(JdbcClient.class)
        .sql("update verdict set kind = 'failed', score = 40")
        .update();

    regrade(term);
    assertThat(List.of(term.grade(lab), closed.grade(earlier))).containsExactly(100.0, 40.0);

    regrade(closed);
    assertThat(closed.grade(earlier)).isEqualTo(100);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "EXERCISE:" + TestTerm.COFFEE})
  void betterWorkAfterAnOverrideWaitsForStaff(String item) {
    String lab = term.assign("EXERCISE:" + TestTerm.COFFEE);
    term.override(lab, "50", "item", item);
    term.submit(learner, TestTerm.COFFEE, TestTerm.WRONG);
    assertThat(term.record(lab).summary()).isEqualTo("50*");

    term.submit(learner, TestTerm.COFFEE, TestTerm.RIGHT);
    assertThat(term.record(lab).summary()).isEqualTo("?");
    assertThat(term.teacher().body(term.page() + "/waiting")).has(mainText("after an override"));

    term.override(lab, "50", "item", item);
    assertThat(term.record(lab).summary()).isEqualTo("50*");
  }

  @Test
  void newTimeZoneIsPreviewedAndCanKeepLocalTimes() {
    String due = term.in(3 * 24 * 60);
    String lab = term.assign("EXERCISE:" + TestTerm.COFFEE, "due", due);
    String settings = term.page() + "/settings";
    String revision = Html.field(term.teacher().body(settings), "_revision");

    assertThat(
            term.teacher()
                .post(settings, "title", "T", "timeZone", "Europe/London", "_revision", revision)
                .getResponseBody())
        .has(mainText("Deadline in the new time zone", "(Europe/London)"))
        .has(elements("[name=keepsLocalTimes]"));
    term.save("/settings", "title", "T", "timeZone", "Europe/London", "keepsLocalTimes", "on");

    assertThat(learner.body(term.page())).has(mainText("Due " + due));
    assertThat(term.record(lab).assignment().latePolicy().zone().getId())
        .isEqualTo("Europe/London");
  }

  private static void regrade(TestTerm course) {
    course.save("/regrade");
    course.finishGrading();
    course.save(
        "/regrade/application",
        "run",
        Html.field(course.teacher().body(course.page() + "/regrade"), "run"));
  }
}
