package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.TestTerm.BROKEN;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.QUIZ;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.server.fixture.TokenClient;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Tests assessed exercises: which submissions count, access to solutions, and learner notices.
@Tag("integration")
class AssessedExerciseTest {

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestTerm term = TestTerm.create(server);
  private final Browser teacher = term.teacher();
  private final Browser learner = term.learner();

  @Test
  void onlyTheSignedInMembersWorkAfterOpeningCounts() {
    String exam = term.assign("EXERCISE:" + COFFEE, "assessed", "true", "opens", term.in(10));
    term.submit(learner, COFFEE, RIGHT);
    term.waitMinutes(15);
    Browser anonymous = server.browser();
    String merged = term.submit(anonymous, COFFEE, RIGHT);
    term.signIn(anonymous);

    assertThat(term.grade(exam)).isZero();
    assertThat(learner.body(merged)).has(mainText("does not count for “Lab 1”"));
    assertThat(learner.body(term.submit(learner, COFFEE, RIGHT)))
        .has(mainText("This submission counts for “Lab 1”"));
    assertThat(term.grade(exam)).isEqualTo(100);
  }

  @Test
  void solutionsOpenAfterTheLastLateDayOfTheLastExtension() {
    String exam = term.assign("EXERCISE:" + COFFEE, "assessed", "true", "lateDays", "1");
    teacher.post(
        term.page() + "/assignments/" + exam + "/extensions",
        "member",
        term.course().member().id().toString(),
        "due",
        term.in(180));
    Browser classmate = TestAccounts.signedIn(server, "Cy", AccountRole.LEARNER).browser();
    classmate.post(term.joinLink());
    String worked = term.submit(classmate, COFFEE, WRONG) + "/solution";
    String reference = term.submit(classmate, COFFEE, RIGHT) + "/comparison";
    classmate.post(term.page() + "/leave");

    term.waitMinutes(24 * 60 + 120);
    assertThat(classmate.post(worked).getStatus().value()).isEqualTo(403);
    assertThat(classmate.get(reference).getStatus().value()).isEqualTo(403);
    term.waitMinutes(120);
    assertThat(classmate.post(worked).getStatus().value()).isEqualTo(303);
    assertThat(classmate.get(reference).getStatus().value()).isEqualTo(200);
  }

  @Test
  void attemptLimitIgnoresCompileErrorsAndSurvivesDeletion() {
    term.assign("EXERCISE:" + COFFEE, "assessed", "true", "maxAttempts", "1");
    term.submit(learner, COFFEE, BROKEN);
    term.submit(learner, COFFEE, WRONG);
    learner.post("/en/mine/deletion", "sure", "yes");
    term.signIn(learner).post(term.joinLink());

    assertThat(learner.submit(COFFEE, RIGHT, "submit").getStatus().value()).isEqualTo(409);
    assertThat(learner.submit(COFFEE, RIGHT, "run").getStatus().value()).isEqualTo(303);
    assertThat(learner.body("/en/exercises/" + COFFEE)).has(mainText("Attempts used: 1 of 1"));
  }

  @Test
  void timerStartsOnceAndExtraMinutesExtendIt() {
    String exam =
        term.page()
            + "/assignments/"
            + term.assign("EXERCISE:" + COFFEE, "assessed", "true", "limitMinutes", "20");
    term.submit(learner, COFFEE, RIGHT);
    learner.post(exam + "/start");
    assertThat(learner.body("/en/exercises/" + COFFEE)).has(mainText("No work is recorded"));
    term.submit(learner, COFFEE, WRONG);
    term.waitMinutes(21);
    learner.post(exam + "/start");

    assertThat(learner.submit(COFFEE, RIGHT, "submit").getStatus().value()).isEqualTo(409);
    teacher.post(
        exam + "/extensions",
        "member",
        term.course().member().id().toString(),
        "due",
        term.in(60),
        "extraMinutes",
        "20");
    term.submit(learner, COFFEE, RIGHT);
    assertThat(learner.body(term.page())).has(mainText("10 / 10", "Time limit: 40 min"));
    assertThat(teacher.body(exam)).has(mainText("Time limit: 40 min"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"false", "true"})
  void withheldCodeThatDoesNotCompileReplacesNothing(String assessed) {
    String lab = term.assign("EXERCISE:" + COFFEE, "withholds", "on", "assessed", assessed);
    String replaced = term.submit(learner, COFFEE, WRONG);
    String right = term.submit(learner, COFFEE, RIGHT);
    String broken = term.submit(learner, COFFEE, BROKEN);

    assertThat(learner.body(broken))
        .has(elements("[data-kind=rejected]"))
        .has(mainText("does not count", "Your submission from"));
    assertThat(learner.body(right))
        .has(elements("[data-kind=passed]"))
        .has(mainText("will count"))
        .has(mainText("passed the visible scenarios"))
        .doesNotContain("100 of 100");
    assertThat(learner.body(term.page())).has(links(right));
    assertThat(learner.body("/en/mine") + learner.body("/en/mine/history"))
        .doesNotHave(elementWithText("*", "passed"))
        .doesNotContain("of 100")
        .has(noElement("[data-state=done]"));
    assertThat(teacher.body(term.learnerPage()))
        .has(links(replaced.replace("/en", term.page())))
        .has(mainText("Replaced"));
    assertThat(teacher.body(term.page() + "/progress?assignment=" + lab)).has(elements(".waiting"));
    assertThat(term.grade(lab)).isZero();
    term.waitMinutes(90);
    assertThat(term.grade(lab)).isEqualTo(100);
  }

  @Test
  void withheldNoticePromisesNoReplacementInSeveralAssignmentsOrAfterLeaving() {
    term.assign("EXERCISE:" + COFFEE, "withholds", "on");
    term.assign("EXERCISE:" + COFFEE);
    assertThat(learner.body(term.submit(learner, COFFEE, RIGHT)))
        .has(mainText("replaces no earlier one"))
        .has(noText("will count", "Only your last"));

    learner.post(term.page() + "/leave");

    assertThat(learner.body(term.submit(learner, COFFEE, WRONG)))
        .has(mainText("no longer a member"))
        .has(noText("will count"));
  }

  @Test
  void pagesShowWhetherWorkStillCounts() {
    term.assign("EXERCISE:" + COFFEE);
    assertThat(learner.body("/en/exercises/" + COFFEE))
        .has(mainText("Lab 1", "New work counts"))
        .has(elements("[title='Signed in as Lea']"));

    term.waitMinutes(90);

    assertThat(learner.body("/en/assigned?kind=EXERCISE&id=" + COFFEE))
        .has(mainText("New work does not count"));
    assertThat(learner.body(term.submit(learner, COFFEE, RIGHT)))
        .has(mainText("does not count for “Lab 1”, which closed"));
  }

  @Test
  void kindCannotChangeOnceLearnersHaveWorked() {
    String lab = term.assign("EXERCISE:" + COFFEE);
    term.submit(learner, COFFEE, RIGHT);

    assertThat(
            teacher
                .post(
                    term.page() + "/assignments/" + lab,
                    "title",
                    "Lab",
                    "due",
                    term.in(60),
                    "item",
                    "EXERCISE:" + COFFEE,
                    "assessed",
                    "true")
                .getStatus()
                .value())
        .isEqualTo(400);
    assertThat(term.grade(lab)).isEqualTo(100);
  }

  @Test
  void lateDayEndsAtTheSameLocalTimeWhenTheClocksChange() {
    teacher.post(term.page() + "/settings", "title", "Systems", "timeZone", "America/New_York");

    term.assign("QUIZ:" + QUIZ, "due", "2100-11-06T23:59", "lateDays", "1");

    assertThat(learner.body(term.page())).has(mainText("until 2100-11-07 23:59"));
  }

  @Test
  void settingRequiresSignInForEverythingButReading(@TempDir Path data) {
    try (TestServer strict =
        TestServer.configured(data, Map.of("faultline.require.sign.in", "true"))) {
      Browser anonymous = strict.browser();
      assertThat(anonymous.submit(COFFEE, RIGHT, "run").getStatus().value()).isEqualTo(401);
      assertThat(
              anonymous
                  .sendJson("POST", "/api/exercises/" + COFFEE + "/submissions", "{}")
                  .getStatus()
                  .value())
          .isEqualTo(401);
      assertThat(anonymous.get("/en/quizzes/" + QUIZ + "?answer=2").getStatus().value())
          .isEqualTo(303);
      assertThat(anonymous.body("/en/exercises/" + COFFEE))
          .has(links("/en/sign-in?next=/en/exercises/" + COFFEE));
      assertThat(
              TestAccounts.signedIn(strict, "Lea", AccountRole.LEARNER)
                  .browser()
                  .submit(COFFEE, RIGHT, "run")
                  .getStatus()
                  .value())
          .isEqualTo(303);
      assertThat(anonymous.post(TokenClient.PAGE, "name", "A").getStatus().value()).isEqualTo(401);
      TokenClient token =
          TokenClient.create(
              strict, TestAccounts.signedIn(strict, "Cy", AccountRole.LEARNER).browser());
      assertThat(token.verdict(RIGHT)).contains("Passed");
      // As if an anonymous visitor had created it before the setting changed.
      strict
          .context()
          .getBean(JdbcClient.class)
          .sql("update personal_token set visitor = ?")
          .param(UUID.randomUUID())
          .update();
      assertThat(token.post(COFFEE, RIGHT).getResponseBody()).contains("requires an account");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"false", "true"})
  void deletingTheAccountNeitherReleasesNorProtectsAWithheldSubmission(String assessed) {
    String lab = term.assign("EXERCISE:" + COFFEE, "withholds", "on", "assessed", assessed);
    term.submit(learner, COFFEE, RIGHT);
    learner.post("/en/mine/deletion", "sure", "yes");
    term.waitMinutes(1);
    term.signIn(learner).post(term.joinLink());

    assertThat(term.grade(lab)).isZero();
    term.submit(learner, COFFEE, WRONG);
    term.waitMinutes(90);
    assertThat(term.grade(lab)).isZero();
    assertThat(teacher.body(term.page() + "/audit")).has(mainText("with a new account"));
  }

  @Test
  void extensionAfterClosingKeepsClassResultsAndIgnoresLaterWork() {
    String exam = term.assign("QUIZ:" + QUIZ, "item", "EXERCISE:" + COFFEE, "assessed", "true");
    Browser classmate = TestAccounts.signedIn(server, "Cy", AccountRole.LEARNER).browser();
    classmate.post(term.joinLink());
    classmate.post("/en/quizzes/" + QUIZ, "answer", "2");
    term.waitMinutes(90);
    term.submit(learner, COFFEE, RIGHT);

    teacher.post(
        term.page() + "/assignments/" + exam + "/extensions",
        "member",
        term.course().member().id().toString(),
        "due",
        term.in(60));
    learner.post("/en/quizzes/" + QUIZ, "answer", "2");

    assertThat(classmate.body(term.page())).has(mainText("1 / 1", "Your answer:"));
    assertThat(term.grade(exam)).isZero();
  }
}
