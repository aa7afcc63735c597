package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.learning.submission.job.GradingJobKind;
import dev.faultline.learning.submission.job.GradingJobLeases;
import dev.faultline.learning.submission.job.GradingQueueReader;
import dev.faultline.server.fixture.FailingRun;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.grade.AssignmentGrade;
import dev.faultline.teaching.course.grade.GradeService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// Grades become final without the learner's help, although the grader fails or the exercise
/// changes.
@Tag("integration")
class FinalGradeTest {
  private final AtomicInteger gradings = new AtomicInteger();
  private volatile Function<Submission, Verdict> script = ScriptedGrader::passed;
  private final ScriptedGrader grader = ScriptedGrader.immediate(it -> script.apply(it));
  private final TestTerm term = TestTerm.create(SharedServers.scripted(grader));
  private final String assignment = term.assign("EXERCISE:" + TestTerm.COFFEE);
  private final JdbcClient jdbc = term.server().context().getBean(JdbcClient.class);

  @Test
  void lostRunnerIsRetriedWithoutStoringAVerdict() {
    gradeWith(ScriptedGrader::runnerFailed, ScriptedGrader::passed);

    assertThat(term.learner().body(submit() + "/events"))
        .has(elements("[data-kind=passed]"))
        .has(noText("inconclusive"));
    assertFinalGrade(100);
  }

  @Test
  void nodeWhoseRunnersCannotStartReturnsItsJobAndReportsDown() {
    gradeWith(
        it -> {
          grader.setOutage(Optional.of("Runners cannot start: no memory"));
          return ScriptedGrader.runnerFailed(it);
        },
        ScriptedGrader::passed);
    String page = submit();
    TestServer.await(() -> gradings.get() > 0 && jobs("lease is not null") == 0);
    submit();

    assertThat(health().getStatus()).isEqualTo(Status.DOWN);
    assertThat(health().getDetails().get("todo")).asString().contains("no memory");
    assertThat(term.learner().body(page.replace("/en/", "/api/"))).contains("\"state\":\"queued\"");
    TestServer.await(() -> jobs("kind = 'VERDICT' and attempts = 0") == 2);
    assertThat(gradings).hasValue(1);

    grader.setOutage(Optional.empty());
    assertFinalGrade(100);
    assertThat(health().getStatus()).isEqualTo(Status.UP);
  }

  @Test
  void inconclusiveSubmissionKeepsAJobUntilItIsGraded() {
    gradeWith(
        _ -> {
          throw new IllegalStateException("a bug in the grader");
        },
        it -> gradings.get() == 2 ? ScriptedGrader.runnerFailed(it) : ScriptedGrader.passed(it));
    assertThat(term.learner().body(submit() + "/events")).has(elements("[data-kind=inconclusive]"));

    for (int delay = 0; delay < 2; delay++) {
      awaitDueJobs();
      assertThat(isPending()).isTrue();
      assertThat(jobs("available_at > current_timestamp")).isEqualTo(1);
      assertThat(
              term.server()
                  .context()
                  .getBean(GradingQueueReader.class)
                  .counts(GradingJobKind.EXTENDED_CHECK)
                  .waiting())
          .as("a delayed job is no backlog")
          .isZero();
      term.server().context().getBean(GradingJobLeases.class).expireAll();
    }

    assertFinalGrade(100);
  }

  @Test
  void starterThatCouldNotBeGradedDecidesNoMark() {
    jdbc.sql("delete from author_result").update();
    script =
        it ->
            gradings.incrementAndGet() == 2 ? ScriptedGrader.runnerFailed(it) : passesOneFamily(it);

    assertThat(term.learner().body(submit() + "/events")).has(elements("[data-kind=inconclusive]"));
    awaitDueJobs();
    assertThat(isPending()).isTrue();
    term.server().context().getBean(GradingJobLeases.class).expireAll();

    assertFinalGrade(0);
    assertThat(term.record(assignment).items().getFirst().counted().orElseThrow().verdictScore())
        .isEqualTo(50);
    jdbc.sql("delete from author_result").update();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void inconclusiveSubmissionUsesNoAttemptEvenOnceItIsGraded(
      boolean withholds, boolean deletesAccount) {
    String exam =
        term.assign(
            "EXERCISE:" + TestTerm.COFFEE,
            "assessed",
            "true",
            "maxAttempts",
            "1",
            withholds ? "withholds" : "unused",
            "on");
    gradeWith(
        _ -> {
          throw new IllegalStateException("a bug in the grader");
        },
        ScriptedGrader::passed);
    submit();
    awaitDueJobs();
    if (deletesAccount) {
      term.learner().post("/en/mine/deletion", "sure", "yes");
      term.signIn(term.learner()).post(term.joinLink());
    }

    term.server().context().getBean(GradingJobLeases.class).expireAll();
    term.finishGrading();

    assertThat(
            term.learner()
                .body("/en/exercises/" + TestTerm.COFFEE)
                .contains("Attempts used: 0 of 1"))
        .as("the attempt is unused")
        .isTrue();
    assertThat(term.grade(exam)).isEqualTo(withholds ? 0 : 100);
    term.waitMinutes(90);
    assertThat(term.grade(exam)).isEqualTo(100);
  }

  @Test
  void specFailureIsShownToStaffAndGradedAgainOnlyAfterACorrection() {
    TestAuthor author = new TestAuthor(term.server(), term.course());
    author.addLesson();
    author.publish();
    String exercise = author.published() + "/call";
    String lab = term.assign("EXERCISE:" + exercise);

    gradeWith(ScriptedGrader::specFailed, ScriptedGrader::passed);

    UUID id = term.learner().submitForId(exercise, TestTerm.RIGHT);
    awaitDueJobs();
    term.server().context().getBean(GradingJobLeases.class).expireAll();
    awaitDueJobs();

    assertThat(gradings).hasValue(1);
    assertThat(term.learner().body("/en/submissions/" + id))
        .has(mainText("has been corrected"))
        .has(noText("Submit again"));
    assertThat(term.teacher().body(term.page())).has(mainText("Spec.java:17"));

    author.edit(
        TestAuthor.FOLDER + "/call/exercise.yaml",
        it -> it.replaceFirst("hidden: \\d+", "hidden: 7"));
    author.publish();
    term.finishGrading();

    assertThat(term.grade(lab)).isEqualTo(100);
    assertThat(term.teacher().body(term.page())).has(noText("Spec.java:17"));
  }

  @Test
  void passWaitsForACorrectionIfTheSpecFailsInTheExtendedCheck() {
    grader.setExtendedCheck((submission, _) -> ScriptedGrader.specFailed(submission));

    String page = submit();
    awaitDueJobs();

    assertThat(term.learner().body(page)).has(mainText("has been corrected"));
    assertThat(term.teacher().body(term.page())).has(mainText("Spec.java:17"));
    assertThat(jobs("kind = 'EXTENDED_CHECK'")).isEqualTo(1);
  }

  @Test
  void passIsStillCheckedAfterItsExerciseHasChanged() {
    gradeWith(ScriptedGrader::passedEarlierVersion, ScriptedGrader::passed);

    String page = submit();

    assertFinalGrade(100);
    assertThat(term.learner().body(page)).has(elements("[data-look=held]"));
  }

  @Test
  void passStandsIfTheChangedExerciseWouldFailIt() {
    gradeWith(ScriptedGrader::passedEarlierVersion, FailingRun::verdictOn);
    grader.setExtendedCheck((it, _) -> FailingRun.verdictOn(it));

    String page = submit();

    assertFinalGrade(100);
    assertThat(term.learner().body(page))
        .has(elements("[data-kind=passed]"))
        .has(noElement("[data-look=held]"));
  }

  @Test
  void upgradeQueuesInconclusiveSubmissionsOfCourseMembersOnly() throws IOException {
    submit();
    UUID stranded = term.learner().submitForId(TestTerm.COFFEE, TestTerm.RIGHT);
    UUID anonymous = term.server().browser().submitForId(TestTerm.COFFEE, TestTerm.RIGHT);
    term.finishGrading();
    jdbc.sql("update verdict set kind = 'inconclusive' where submission in (?, ?)")
        .params(stranded, anonymous)
        .update();
    String migration =
        new ClassPathResource("db/migration/V23__retry_inconclusive.sql")
            .getContentAsString(StandardCharsets.UTF_8);

    term.server()
        .context()
        .getBean(TransactionOperations.class)
        .executeWithoutResult(_ -> {
          jdbc.sql(migration).update();
          assertThat(jdbc.sql("select submission from grading_job").query(UUID.class).list())
              .containsExactly(stranded);
        });
  }

  private void gradeWith(Function<Submission, Verdict> first, Function<Submission, Verdict> later) {
    script = it -> (gradings.getAndIncrement() == 0 ? first : later).apply(it);
  }

  private static Verdict passesOneFamily(Submission submission) {
    Verdict it = ScriptedGrader.passed(submission);
    List<Verdict.FamilyResult> families =
        List.of(
            new Verdict.FamilyResult("easy", false, true, 50, null, null, null, 1, 1),
            new Verdict.FamilyResult("hard", false, false, 50, null, null, null, 1, 1));
    return new Verdict(
        it.exercise(),
        it.exerciseVersion(),
        1,
        1,
        "25",
        "c0de",
        "fingerprint",
        Verdict.Kind.FAILED,
        Verdict.Reason.NONE,
        50,
        List.of(),
        families,
        null,
        it.says(),
        it.steps(),
        "d19e57",
        it.millis());
  }

  private void awaitDueJobs() {
    TestServer.await(() -> jobs("created_at <= current_timestamp") == 0);
  }

  private Health health() {
    return Objects.requireNonNull(
        term.server().context().getBean("grader", HealthIndicator.class).health());
  }

  private String submit() {
    return "/en/submissions/" + term.learner().submitForId(TestTerm.COFFEE, TestTerm.RIGHT);
  }

  private int jobs(String condition) {
    return jdbc.sql("select count(*) from grading_job where " + condition)
        .query(Integer.class)
        .single();
  }

  private boolean isPending() {
    return term
        .server()
        .context()
        .getBean(GradeService.class)
        .gradebook(term.course().course().id())
        .stream()
        .flatMap(it -> it.assignments().stream())
        .anyMatch(AssignmentGrade::isPending);
  }

  private void assertFinalGrade(double percent) {
    term.finishGrading();
    assertThat(term.grade(assignment)).isEqualTo(percent);
    assertThat(isPending()).as("pending").isFalse();
  }
}
