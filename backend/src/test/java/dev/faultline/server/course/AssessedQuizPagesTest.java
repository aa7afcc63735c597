package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.oneElement;
import static dev.faultline.server.fixture.Html.textOnce;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A course's own quiz, whose second option is correct, in an assessed assignment.
@Tag("integration")
class AssessedQuizPagesTest {

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestAuthor author = TestAuthor.withLesson(server);
  private final TestTerm term = new TestTerm(server, author.course());
  private final String quiz = author.published() + "/first";
  private final String url = "/en/quizzes/" + quiz;
  private final Browser teacher = term.teacher();
  private final Browser learner = term.learner();

  @Test
  void nothingRevealsTheKeyAndTheLastAnswerCounts() {
    author.publish();
    String exam = term.assign("QUIZ:" + quiz, "assessed", "true");

    assertThat(learner.body(url + "?answer=2"))
        .doesNotContain("look the same", "Correct", "\"right\"");
    learner.post(url, "answer", "2");
    String afterRight =
        learner.body("/api/courses/" + author.id() + "/grades") + learner.body("/api/progress");
    assertThat(learner.body(url))
        .has(mainText("Your answer is recorded"))
        .doesNotContain("look the same");
    learner.post(url, "answer", "1");

    assertThat(
            learner.body("/api/courses/" + author.id() + "/grades") + learner.body("/api/progress"))
        .isEqualTo(afterRight);
    assertThat(teacher.body(term.learnerPage()))
        .has(mainText("Correct. The client cannot tell.", "Incorrect. No."));
    assertThat(teacher.body(term.page() + "/progress")).has(elements(".stuck"));
    assertThat(learner.body("/api/mine.zip")).contains("quiz-answers.csv");
    term.waitMinutes(90);
    assertThat(learner.body(url + "?answer=2")).has(mainText("look the same"));
    learner.post(url, "answer", "2");
    assertThat(term.grade(exam)).isZero();
  }

  @Test
  void myWorkNamesNoCourseExerciseThatTheLearnerHasNotStarted() {
    author.publish();

    learner.post(url, "answer", "2");

    assertThat(learner.body("/en/mine"))
        .has(oneElement("[href*='/en/lessons/" + author.published() + "']"));
  }

  @Test
  void itemsAreHiddenFromPublicationUntilTheStart() {
    String exercise = author.published() + "/call";
    assertThat(teacher.body(term.page() + "/assignments/new"))
        .has(elements("[value='QUIZ:" + quiz + "']"))
        .has(mainText("are public"));
    String exam =
        term.assign(
            "QUIZ:" + quiz,
            "item",
            "EXERCISE:" + exercise,
            "assessed",
            "true",
            "opens",
            term.in(10),
            "limitMinutes",
            "20");
    author.publish();
    String lesson = "/en/lessons/" + author.published();

    for (int wait : List.of(0, 15)) {
      term.waitMinutes(wait);
      assertThat(learner.body(lesson) + learner.body(term.page()))
          .doesNotContain("A request times out")
          .has(noElement("[data-exercise]"));
      assertThat(
              List.of(
                  url + "?answer=2",
                  "/zh/exercises/" + exercise,
                  "/api/exercises/" + exercise + "/project.zip"))
          .allMatch(path -> learner.get(path).getStatus().value() == 403);
    }
    learner.post(term.page() + "/assignments/" + exam + "/start");
    assertThat(learner.body(lesson))
        .has(mainText("A request times out", "Submit answer"))
        .has(elements("[data-exercise]"));
  }

  @Test
  void simultaneousAndRepeatedAnswersUseOneAttempt() {
    author.publish();
    term.assign("QUIZ:" + quiz, "assessed", "true", "maxAttempts", "1");
    List<Browser> tabs =
        Stream.generate(() -> TestAccounts.browser(server, term.course().learner().account()))
            .limit(6)
            .toList();

    List<CompletableFuture<Integer>> statuses =
        tabs.stream()
            .map(tab ->
                CompletableFuture.supplyAsync(
                    () ->
                        tab.post(url, "answer", String.valueOf(1 + tabs.indexOf(tab) % 2))
                            .getStatus()
                            .value(),
                    Thread::startVirtualThread))
            .toList();

    assertThat(statuses.stream().map(CompletableFuture::join))
        .containsExactlyInAnyOrder(303, 303, 303, 409, 409, 409);
    assertThat(learner.body(url)).has(mainText("Attempts used: 1 of 1"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void correctedKeyIsRegradedEvenIfOptionsMoveOrAreReworded(boolean isMoved) {
    author.publish();
    String exam = term.assign("QUIZ:" + quiz, "assessed", "true");
    learner.post(url, "answer", "1");
    author.edit(
        TestAuthor.TEXT,
        text ->
            isMoved
                ? text.replace("[ ] No.", "[ ] The client cannot tell.")
                    .replace("[x] The client cannot tell.", "[x] No.")
                : text.replace("[x]", "[ ]").replace("[ ] No.", "[x] It did not."));
    author.publish();
    assertThat(learner.post(url + "?version=0", "answer", "2").getResponseBody())
        .has(mainText("options have changed"));
    term.waitMinutes(90);
    String preview = teacher.body(term.page() + "/regrade");
    assertThat(preview).has(mainText("Lea", "0% → 100%"));
    assertThat(term.grade(exam)).isZero();

    teacher.post(
        term.page() + "/regrade/quizzes",
        "run",
        preview.replaceFirst("(?s).*name=\"run\" value=\"([^\"]+).*", "$1"));

    assertThat(term.grade(exam)).isEqualTo(100);
    assertThat(teacher.body(term.page() + "/audit")).has(mainText("corrected key"));
  }

  @Test
  void secondKeyIsExplainedAndEitherOptionCanBeAccepted() {
    author.edit(
        TestAuthor.TEXT,
        text ->
            text.replaceFirst(
                "(?s):::quiz first.*?:::",
                ":::quiz first fixed\nA quorum of five?\n\n- [ ] Two\n  > No.\n- [x] Three\n  > Yes.\n- [ ] Four\n  > More.\n:::"));
    author.publish();
    String exam = term.assign("QUIZ:" + quiz, "assessed", "true");
    List<TestTerm> all = List.of(term, term.withNewLearner("Ben"), term.withNewLearner("Cleo"));
    learner.post(url, "answer", "1", "answer", "2");
    all.get(1).learner().post(url, "answer", "2");
    all.get(2).learner().post(url, "answer", "3");
    term.waitMinutes(90);

    author.edit(TestAuthor.TEXT, text -> text.replace("[ ] Four", "[x] Four"));
    author.check();
    assertThat(teacher.body(author.base() + "/publish"))
        .has(mainText("from single choice to multiple choice", "NAME any"));
    author.publish();
    assertThat(teacher.body(term.page() + "/regrade"))
        .has(mainText("as single choice", "NAME any"));
    author.edit(TestAuthor.TEXT, text -> text.replace("first fixed", "first fixed any"));
    author.publish();
    term.applyQuizKeys();

    assertThat(all).map(it -> it.grade(exam)).containsExactly(0.0, 100.0, 100.0);
    assertThat(learner.body(url + "?answer=3"))
        .has(elements("[type=radio]", "[data-result=correct]"));
  }

  @Test
  void displayedOrderDoesNotDependOnTheKey() {
    term.assign("QUIZ:" + quiz, "assessed", "true");
    List<List<String>> displayed = new ArrayList<>();
    for (List<String> key : List.of(List.of("A", "B", "C"), List.of("C", "A", "B"))) {
      String steps =
          key.stream().map(it -> "1. Step" + it + "\n  > Why.\n").collect(Collectors.joining());
      author.edit(
          TestAuthor.TEXT,
          text ->
              text.replaceFirst(
                  "(?s):::quiz first.*?:::", ":::quiz first\nOrder these.\n\n" + steps + ":::"));
      author.publish();
      displayed.add(
          Pattern.compile("Step([ABC])")
              .matcher(learner.body(url))
              .results()
              .map(it -> it.group(1))
              .toList());
    }
    learner.post(
        url,
        displayed.getLast().stream()
            .flatMap(it -> Stream.of("answer", String.valueOf("CAB".indexOf(it) + 1)))
            .toArray(String[]::new));

    assertThat(displayed.getFirst()).hasSize(3).isEqualTo(displayed.getLast());
    assertThat(teacher.body(term.learnerPage())).has(mainText("Correct. StepC | StepA | StepB"));
  }

  @Test
  void practiceAndCourseCopyDoNotLeakTheKey() {
    author.publish();
    term.assign("QUIZ:" + quiz, "assessed", "true", "opens", term.in(10));

    assertThat(
            teacher
                .post(
                    term.page() + "/assignments",
                    "title",
                    "Practice",
                    "due",
                    term.in(5),
                    "item",
                    "QUIZ:" + quiz)
                .getStatus()
                .value())
        .isEqualTo(400);
    term.waitMinutes(90);
    teacher.post(term.page() + "/copy", "title", "Next term", "firstDay", "2100-01-01");
    assertThat(learner.body(url + "?answer=2")).doesNotContain("look the same");
    assertThat(learner.post(url, "answer", "2").getStatus().value()).isEqualTo(409);
  }

  @Test
  void duringAnExtensionClassmatesSubmitOnlyForAnotherAssignment() {
    author.publish();
    String exercise = author.published() + "/call";
    String exam = term.assign("QUIZ:" + quiz, "item", "EXERCISE:" + exercise, "assessed", "true");
    term.assign("QUIZ:" + quiz, "opens", term.in(70), "due", term.in(200));
    teacher.post(
        term.page() + "/assignments/" + exam + "/extensions",
        "member",
        term.course().member().id().toString(),
        "due",
        term.in(120));
    term.waitMinutes(90);
    Browser classmate = TestAccounts.signedIn(server, "Cy", AccountRole.LEARNER).browser();
    classmate.post(term.joinLink());

    classmate.post(url, "answer", "2");

    assertThat(classmate.body(term.page())).has(textOnce("1 / 1"));
    assertThat(learner.body(url + "?answer=2")).doesNotContain("look the same");
    assertThat(classmate.submit(exercise, TestTerm.RIGHT, "submit").getStatus().value())
        .isEqualTo(409);
    term.waitMinutes(60);
    assertThat(classmate.submit(exercise, TestTerm.RIGHT, "submit").getStatus().value())
        .isEqualTo(303);
  }
}
