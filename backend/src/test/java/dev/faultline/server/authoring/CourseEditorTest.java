package dev.faultline.server.authoring;

import static dev.faultline.server.fixture.Html.mainText;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.WithServer;
import dev.faultline.teaching.authoring.check.ContentCheck;
import org.junit.jupiter.api.Test;

/// What learners and instructors see after ordinary edits of a course's lesson.
class CourseEditorTest extends WithServer {
  private static final String QUIZ =
      "\n:::quiz %s\nWhat now?\n\n- [x] Retry\n  > Yes.\n- [ ] Stop\n  > No.\n:::\n";

  @Test
  void textAboveTheFirstHeadingIsFoundBesideASummary() {
    TestAuthor author = withText("---\nsummary: Short.\n---\nA wombat waits.\n\n## One\n");

    author.publish();

    assertThat(author.course().learner().browser().body("/en/search?q=wombat"))
        .contains("/en/lessons/" + author.published());
  }

  @Test
  void quizzesWithTheSameQuestionShowTheirNames() {
    TestAuthor author = withText(QUIZ.formatted("early") + QUIZ.formatted("late"));

    author.publish();

    assertThat(author.browser().body("/en/courses/" + author.id() + "/assignments/new"))
        .has(mainText("What now? (early)", "What now? (late)"));
  }

  @Test
  void checkNamesTheLessonThatLearnersLose() {
    TestAuthor author = withText("# Second tries\n\nText.\n");
    author.publish();

    author.delete(TestAuthor.TEXT);
    author.check();

    assertThat(author.browser().body(author.base() + "/publish"))
        .has(mainText("will lose (1)", "Second tries"));
    author.publish();
    assertThat(author.browser().body(author.base() + "/publish"))
        .doesNotContain("nothing to publish");
  }

  @Test
  void lessonThatIsMarkedAsADraftIsNotPublished() {
    TestAuthor author = withText("---\ndraft: true\n---\nThe answer is 42.\n");
    Browser learner = author.course().learner().browser();

    author.publish();

    assertThat(learner.get("/en/lessons/" + author.published()).getStatus().value()).isEqualTo(404);
    assertThat(author.browser().body(author.base())).contains("keeps this lesson from being shown");
  }

  @Test
  void uploadedNoteWithASolutionWaitsForItsTick() {
    TestAuthor author = new TestAuthor(server, TestCourse.create(server));
    byte[] note = "# Lab\n\n### BEGIN SOLUTION\n".getBytes(UTF_8);

    assertThat(author.send("/upload?name=lab.md", note).getStatus().value()).isEqualTo(400);
    assertThat(author.send("/upload?name=lab.md&pages=list", note).getResponseBody())
        .contains("\"mayBePrivate\":true", "\"isStored\":false");
    assertThat(author.draft().files()).isEmpty();

    author.send("/upload?name=lab.md&pages=1", note);

    assertThat(author.content().catalogue().lessons()).hasSize(1);
  }

  @Test
  void copyIsValidatedOnlyOnceItsCodeIsEdited() {
    CopiedLesson copy = CopiedLesson.in(server, "paxos/acceptor");
    copy.author()
        .edit(
            CopiedLesson.TASK, it -> it.replaceFirst("title:(\\s+\\{?\\s*)zh: ", "title:$1zh: 新"));

    ContentCheck unchanged = copy.author().check();
    copy.author()
        .edit(CopiedLesson.COPY.folder() + "/coffee/Starter.java", it -> it + "// Edited.\n");
    ContentCheck edited = copy.author().check();

    assertThat(coffee(unchanged).state()).isEqualTo(ContentCheck.CheckState.PASSED);
    assertThat(coffee(unchanged).strategies()).isEmpty();
    assertThat(coffee(edited).strategies()).contains("Starter", "Reference");
  }

  private static ContentCheck.CheckStep coffee(ContentCheck check) {
    return check.steps().stream()
        .filter(it -> it.file().equals(CopiedLesson.TASK))
        .findFirst()
        .orElseThrow();
  }

  private static TestAuthor withText(String text) {
    TestAuthor author = new TestAuthor(server, TestCourse.create(server));
    author.post("/lessons", "title", "Retries");
    author.delete(TestAuthor.FOLDER + "/filter/exercise.yaml");
    author.edit(TestAuthor.TEXT, _ -> text);
    return author;
  }
}
