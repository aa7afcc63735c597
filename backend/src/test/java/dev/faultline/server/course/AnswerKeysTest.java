package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.Html.textOnce;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestCase;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// No assessed mark comes from a key that the server had handed out.
@Tag("slow")
class AnswerKeysTest {
  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final OwnQuiz own = OwnQuiz.published(server);
  private final TestAuthor author = own.author();
  private final TestTerm term = own.term();
  private final Browser learner = term.learner();
  private final String first = "QUIZ:" + own.id("first");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "EXERCISE:" + TestTerm.COFFEE,
        "QUIZ:" + TestTerm.QUIZ,
        "CASE:" + TestCase.FIRST,
        "PUZZLE:hello-fault/told-twice"
      })
  void builtInItemIsAssessedOnlyIfAccepted(String item) {
    assertThat(own.assess(item)).isEmpty();

    assertThat(own.assess(item, "acceptsPublicItems", "on")).isPresent();

    assertThat(term.teacher().body(term.page() + "/gradebook")).has(textOnce("Has public items"));
    assertThat(server.browser().body("/en/quizzes/" + TestTerm.QUIZ + "?answer=2"))
        .has(mainText("Your answer is correct"));
  }

  @Test
  void copyOfABuiltInExerciseIsPublic() {
    assertThat(own.assess("EXERCISE:" + own.id("call"))).isEmpty();
  }

  @Test
  void newLessonStartsWithAnExerciseThatCanBeAssessed() {
    TestAuthor other =
        new TestAuthor(SharedServers.real(), TestCourse.create(SharedServers.real()));
    other.post("/lessons", "title", "Retries");
    OwnQuiz fresh = new OwnQuiz(other, new TestTerm(other.server(), other.course()));

    assertThat(fresh.assess("EXERCISE:" + fresh.id("filter"), "item", "QUIZ:" + fresh.id("first")))
        .isPresent();
  }

  @Test
  void newItemIsPrivateUntilItIsOpened() {
    assertThat(learner.get(own.url("first")).getStatus().value()).isEqualTo(403);
    assertThat(learner.body("/en/lessons/" + author.published()))
        .doesNotContain("A request times out");
    assertThat(learner.body("/en/search?q=server+execute")).doesNotContain(own.id("first"));
    assertThat(author.browser().body(author.base())).has(elements("[value='" + first + "']"));

    own.open("first");

    assertThat(own.showsKey(learner, "first")).isTrue();
    assertThat(own.assess(first)).isEmpty();
  }

  @Test
  void practisedQuizStaysPublicUnderANewName() {
    String lab = term.assign(first);
    assertThat(own.showsKey(learner, "first")).isTrue();
    term.save("/assignments/" + lab + "/deletion");
    author.edit(
        TestAuthor.TEXT, it -> it.replace("quiz first", "quiz fresh").replace("No.", "Never."));
    author.publishPrivately();

    assertThat(own.assess("QUIZ:" + own.id("fresh"))).isEmpty();
  }

  @Test
  void assessmentClosesTheCopyOfItsQuizAndTheOriginalOfItsExercise() {
    String failure = term.submit(learner, TestTerm.COFFEE, TestTerm.WRONG);
    term.assign("QUIZ:" + TestTerm.QUIZ, "item", "EXERCISE:" + own.id("call"), "assessed", "true");
    String copy = "/en/quizzes/" + own.publishCopyOfFirstLesson() + "/duplicate-request";

    assertThat(learner.body(copy + "?answer=2"))
        .has(mainText("assesses this question elsewhere"))
        .has(noText("Correct"));
    assertThat(learner.post(copy, "answer", "2").getStatus().value()).isEqualTo(403);
    assertThat(learner.post(failure + "/solution").getStatus().value()).isEqualTo(403);

    term.waitMinutes(62);

    assertThat(learner.body(copy + "?answer=2")).has(mainText("Your answer is correct"));
    assertThat(learner.post(failure + "/solution").getStatus().value()).isEqualTo(303);
  }

  @Test
  void absentLearnerGetsNoKeyAndSitsAFairMakeUp() {
    TestTerm present = term.withNewLearner("Max");
    String exam = own.assess(first).orElseThrow();
    present.learner().post(own.url("first"), "answer", "1");
    term.waitMinutes(62);

    assertThat(own.showsKey(present.learner(), "first")).isTrue();
    assertThat(own.showsKey(learner, "first")).isFalse();
    assertThat(learner.body(term.page())).doesNotContain("A request times out");
    term.extend(exam, "due", term.in(30));
    learner.post(own.url("first"), "answer", "2");
    term.waitMinutes(32);

    assertThat(term.record(exam).summary()).isEqualTo("100");
  }

  @Test
  void answerAfterAReleasedKeyWaitsForStaff() {
    String exam = own.assess(first).orElseThrow();
    term.waitMinutes(62);
    own.open("first");
    assertThat(own.showsKey(learner, "first")).isTrue();

    term.extend(exam, "due", term.in(30));
    learner.post(own.url("first"), "answer", "2");
    term.waitMinutes(32);

    assertThat(term.record(exam).summary()).isEqualTo("?");
    assertThat(term.teacher().body(term.page() + "/waiting")).has(mainText("had seen the answer"));
  }

  @Test
  void answerAfterAShownResultWaitsForStaff() {
    String exam = own.assess(first).orElseThrow();
    learner.post(own.url("first"), "answer", "1");
    term.waitMinutes(62);

    term.extend(exam, "due", term.in(30));
    learner.post(own.url("first"), "answer", "2");
    term.waitMinutes(32);

    assertThat(term.record(exam).summary()).isEqualTo("?");
  }

  @Test
  void resultWaitsForASecondAssessmentOfTheQuiz() {
    String exam = own.assess(first).orElseThrow();
    assertThat(own.assess(first, "opens", term.in(90), "due", term.in(120))).isEmpty();
    assertThat(
            own.assess(
                first, "opens", term.in(90), "due", term.in(120), "acceptsPublicItems", "on"))
        .isPresent();
    learner.post(own.url("first"), "answer", "2");

    term.waitMinutes(100);
    assertThat(term.record(exam).summary()).isEqualTo("0…");

    term.waitMinutes(30);
    assertThat(term.record(exam).summary()).isEqualTo("100");
  }

  @Test
  void shownResultStaysWhenTheQuizIsAssessedAgain() {
    String exam = own.assess(first).orElseThrow();
    learner.post(own.url("first"), "answer", "2");
    term.waitMinutes(62);

    assertThat(own.assess(first, "acceptsPublicItems", "on")).isPresent();

    assertThat(term.record(exam).summary()).isEqualTo("100");
  }

  @ParameterizedTest
  @CsvSource({"limitMinutes, 30", "roomCode, walnut-42"})
  void nothingNamesAPublicItemBeforeStart(String limit, String value) {
    List<String> pages =
        List.of(
            "/en/assigned?kind=EXERCISE&id=" + TestTerm.COFFEE,
            "/en/assigned?kind=CASE&id=" + TestCase.FIRST,
            "/en/quizzes/" + TestTerm.QUIZ + "?answer=2");
    String exam =
        term.assign(
            "EXERCISE:" + TestTerm.COFFEE,
            "item",
            "QUIZ:" + TestTerm.QUIZ,
            "item",
            "CASE:" + TestCase.FIRST,
            "assessed",
            "true",
            "withholds",
            "on",
            limit,
            value);

    pages.forEach(
        it -> assertThat(learner.body(it)).doesNotContain("Assessed assignment", "is assessed"));
    assertThat(learner.body("/api/courses/" + author.id())).doesNotContain(TestTerm.QUIZ);
    assertThat(learner.body(term.submit(learner, TestTerm.COFFEE, TestTerm.RIGHT)))
        .doesNotContain("Lab 1");

    learner.post(term.page() + "/assignments/" + exam + "/start", "roomCode", value);

    pages.forEach(it -> assertThat(learner.body(it)).has(mainText("Assessed assignment")));
    assertThat(term.record(exam).hasWork()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "transport/controller, transport/controller",
    "two-phase-commit/coordinator, two-phase-commit/participant",
    "two-phase-commit/participant, two-phase-commit/coordinator"
  })
  void noDownloadHoldsAnAssessedSolution(String assessed, String holder) {
    String project = "/api/exercises/" + holder + "/project.zip";
    term.assign("EXERCISE:" + assessed, "assessed", "true");

    assertThat(learner.get(project).getStatus().value()).isEqualTo(403);
    assertThat(
            term.teacher()
                .to("GET", project)
                .exchange()
                .returnResult(Void.class)
                .getStatus()
                .value())
        .isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "10"})
  void unlistedAccountStartsNoAssessmentUntilItIsAdmitted(String minutes) {
    TestTerm second = term.withNewLearner("Max");
    term.upload("/members", "Email,Name\n" + term.course().member().email() + ",Lea\n");
    String exam = own.assess(first, "limitMinutes", minutes).orElseThrow();

    assertThat(second.start(exam).getStatus().value()).isEqualTo(403);
    assertThat(second.learner().get(own.url("first")).getStatus().value()).isEqualTo(403);
    assertThat(second.learner().body(term.page())).has(mainText("not on the class list"));
    term.start(exam);
    assertThat(learner.body(own.url("first"))).has(mainText("A request times out"));
    assertThat(term.teacher().body(term.page() + "/members"))
        .has(mainText("Not on the class list (1)"));

    term.save("/admissions", "member", second.course().member().id().toString());
    second.start(exam);

    assertThat(second.learner().body(own.url("first"))).has(mainText("A request times out"));
  }
}
