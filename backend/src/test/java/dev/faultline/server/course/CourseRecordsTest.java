package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.QUIZ;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.learning.submission.SubmissionSummary;
import dev.faultline.learning.submission.SubmissionTable;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Grades, the work behind them and the audit log outlive a membership.
@Tag("slow")
class CourseRecordsTest {

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestTerm term = TestTerm.create(server);
  private final Browser teacher = term.teacher();
  private final Browser learner = term.learner();

  @Test
  void overrideSurvivesDeletionAndRejoining() {
    String lab = term.assign("EXERCISE:" + COFFEE);
    Browser anonymous = server.browser();
    term.submit(anonymous, COFFEE, RIGHT);
    teacher.post(term.learnerPage() + "/overrides/" + lab, "percent", "0", "reason", "Copied");

    learner.post("/en/mine/deletion", "sure", "yes");
    term.signIn(anonymous).post(term.joinLink());

    assertThat(term.grade(lab)).isZero();
    assertThat(anonymous.body(term.page())).has(mainText("Copied"));
    assertThat(teacher.body(term.page() + "/audit")).has(mainText("Copied", "Deleted the account"));
  }

  @Test
  void deletionKeepsOnlyAssignedWorkAndOnlyWhileTheCourseExists() {
    String lab = term.assign("EXERCISE:" + COFFEE, "item", "QUIZ:" + QUIZ);
    String failure = term.submit(learner, COFFEE, WRONG);
    String pass = term.submit(learner, COFFEE, RIGHT);
    learner.post(failure + "/solution");
    term.submit(learner, "paxos/node", RIGHT);
    learner.post("/en/quizzes/" + QUIZ, "answer", "2");
    assertThat(learner.body("/en/mine/deletion"))
        .has(mainText("until its owner deletes the course"));

    learner.post("/en/mine/deletion", "sure", "yes");

    assertThat(term.grade(lab)).isEqualTo(100);
    assertThat(teacher.body(pass.replace("/en", term.page()))).has(mainText(RIGHT));
    assertThat(teacher.body(term.learnerPage())).has(mainText("Revealed the solution of stage 1"));
    assertThat(storedExercises()).containsExactly(COFFEE, COFFEE);
    assertThat(
            teacher
                .post(term.page() + "/deletion", "title", "Distributed Systems")
                .getStatus()
                .value())
        .isEqualTo(303);
    assertThat(storedExercises()).isEmpty();
  }

  @Test
  void workMergedAfterClosingCountsOnlyWithAnExtension() {
    String lab = term.assign("EXERCISE:" + COFFEE);
    Browser anonymous = server.browser();
    term.submit(anonymous, COFFEE, RIGHT);
    term.waitMinutes(90);

    term.signIn(anonymous);

    assertThat(term.grade(lab)).isZero();
    teacher.post(
        term.page() + "/assignments/" + lab + "/extensions",
        "member",
        term.course().member().id().toString(),
        "due",
        term.in(10));
    assertThat(term.grade(lab)).isEqualTo(100);
  }

  @Test
  void removedLearnerKeepsTheGradeAndReturnsOnlyThroughStaff() {
    String lab = term.assign("EXERCISE:" + COFFEE);
    term.submit(learner, COFFEE, RIGHT);

    teacher.post(term.learnerPage() + "/removal");

    assertThat(term.grade(lab)).isEqualTo(100);
    assertThat(
            teacher
                .get(term.submit(learner, COFFEE, WRONG).replace("/en", term.page()))
                .getStatus()
                .value())
        .isEqualTo(404);
    assertThat(learner.post(term.joinLink()).getStatus().value()).isEqualTo(403);
    teacher.post(term.learnerPage() + "/restoration");
    assertThat(learner.body(term.page())).has(mainText("10 / 10"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void erasureRemovesThePersonAndIsLogged(boolean isAccountDeleted) {
    String lab = term.assign("EXERCISE:" + COFFEE);
    term.submit(learner, COFFEE, RIGHT);
    teacher.post(term.learnerPage() + "/overrides/" + lab, "percent", "50", "reason", "Was ill");
    if (isAccountDeleted) {
      learner.post("/en/mine/deletion", "sure", "yes");
    }
    Browser admin = TestAccounts.signedIn(server, "Root", AccountRole.ADMINISTRATOR).browser();
    String search = "/en/admin/erasure?q=" + term.course().member().email();
    String person =
        (isAccountDeleted ? term.course().member().id() : term.course().learner().account().id())
            .toString();
    assertThat(admin.body(search)).has(elements("[name=person][value='" + person + "']"));

    admin.post("/en/admin/erasure", "person", person, "reason", "Request " + lab);

    assertThat(admin.body(search)).has(mainText("Nobody matches", "Request " + lab));
    assertThat(teacher.body(term.page() + "/audit"))
        .has(mainText("Root", "has been erased"))
        .doesNotContain("Was ill", "For Lea");
    assertThat(term.json("/grades").size()).isZero();
    assertThat(storedExercises()).isEmpty();
  }

  private List<String> storedExercises() {
    return server
        .context()
        .getBean(SubmissionTable.class)
        .summaries(term.course().learner().account().id(), 10)
        .stream()
        .map(SubmissionSummary::exercise)
        .toList();
  }
}
