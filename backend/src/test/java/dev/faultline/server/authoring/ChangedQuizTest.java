package dev.faultline.server.authoring;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.server.fixture.WithServer;
import dev.faultline.teaching.authoring.edit.LessonLocation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An answer belongs to the quiz that the learner saw.
@Tag("integration")
class ChangedQuizTest extends WithServer {

  private final TestAuthor author = TestAuthor.withLesson(server);
  private final Browser learner = author.course().learner().browser();

  @Test
  void answerFromAnOldPageIsAskedAgain() {
    author.publish();
    String options = Html.field(learner.body("/en/lessons/" + author.published()), "options");
    String quiz = "/en/quizzes/" + author.published() + "/first";
    String answer = quiz + "?answer=2&options=" + options;
    assertThat(learner.body(answer)).has(mainText("Your answer is correct"));

    author.edit(
        TestAuthor.TEXT,
        text -> text.replace("- [ ] No.", "- [ ] Yes.\n  > Not always.\n- [ ] No."));
    author.publish();

    assertThat(learner.body(answer))
        .has(mainText("The options have changed", "Yes."))
        .doesNotContain("Not correct", "quiz-save");
    assertThat(learner.post(quiz, "answer", "2", "options", options).getStatus().value())
        .isEqualTo(409);
  }

  @Test
  void newLessonDoesNotGetTheIdOfADeletedOne() {
    author.post("/lessons", "title", "第一周：重试");
    author.delete(TestAuthor.TEXT);
    author.publish();
    author.post("/lessons", "title", "Locks");
    author.delete("lessons/my-lessons/my-lesson/lesson.en.md");
    author.publish();

    author.post("/lessons", "title", "第二周：共识");

    assertThat(LessonLocation.all(author.draft()))
        .extracting(LessonLocation::id)
        .containsExactlyInAnyOrder("my-locks", "my-lesson-2");
  }

  @Test
  void assignedQuizKeepsItsNameUntilTheAssignmentHasClosed() {
    author.publish();
    TestTerm term = new TestTerm(server, author.course());
    term.assign("QUIZ:" + author.published() + "/first", "assessed", "true");
    author.edit(TestAuthor.TEXT, text -> text.replace(":::quiz first", ":::quiz second"));
    String check = author.check().id().toString();

    assertThat(author.post("/publish", "check", check)).isEqualTo(409);
    assertThat(learner.get("/en/quizzes/" + author.published() + "/second").getStatus().value())
        .isEqualTo(404);

    term.waitMinutes(120);

    assertThat(author.browser().body(author.base() + "/publish"))
        .has(mainText("my-retries/first is assigned in “Lab 1”"));
    assertThat(author.post("/publish", "check", check)).isEqualTo(303);
  }
}
