package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.ContentNamespace;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.server.fixture.WithServer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class CourseSearchTest extends WithServer {

  private final TestAuthor author = TestAuthor.withLesson(server);
  private final TestTerm term = new TestTerm(server, author.course());

  @Test
  void onlyCurrentMembersFindThePublishedText() {
    author.edit(TestAuthor.TEXT, text -> text.replace("Replace this text", "A quokka"));
    author.publish();
    author.edit(TestAuthor.TEXT, text -> text.replace("quokka", "wombat"));

    assertThat(finds(term.learner(), "quokka")).isTrue();
    assertThat(term.learner().get("/zh/search?q=quokka").getResponseHeaders().getCacheControl())
        .contains("private");
    assertThat(finds(server.browser(), "quokka")).isFalse();
    assertThat(finds(TestCourse.create(server).instructor().browser(), "quokka")).isFalse();
    assertThat(finds(term.teacher(), "wombat")).isFalse();
    author.publish();
    assertThat(finds(term.learner(), "wombat")).isTrue();
    term.learner().post(term.page() + "/leave");
    assertThat(finds(term.learner(), "wombat")).isFalse();
  }

  @Test
  void lockedItemsAreFoundOnlyAfterTheStart() {
    author.edit(TestAuthor.TEXT, text -> text.replace("A request times out", "A quokka"));
    String exam =
        term.assign(
            "QUIZ:" + author.published() + "/first",
            "item",
            "EXERCISE:" + author.published() + "/call",
            "assessed",
            "true",
            "limitMinutes",
            "20");
    author.publish();

    assertThat(finds(term.teacher(), "quokka")).isTrue();
    assertThat(finds(term.learner(), "quokka")).isFalse();
    assertThat(finds(term.learner(), "RemoteCall")).isFalse();
    term.learner().post(term.page() + "/assignments/" + exam + "/start");
    assertThat(finds(term.learner(), "quokka")).isTrue();
    assertThat(finds(term.learner(), "RemoteCall")).isTrue();
  }

  @Test
  void reviewQuestionIsOnlyInTheAuthorsPreview() {
    String question =
        """

        ## Timeouts

        :::quiz pick review=timeouts
        A quokka gets no reply. What now?

        - [ ] Abort
          > It may have run.
        - [x] Retry
          > The wombat deduplicates.
        :::
        """;
    author.edit(TestAuthor.TEXT, text -> text + question);
    author.publish();
    String draft = ContentNamespace.draft(author.id()).qualify("my-retries");
    String published = author.published();

    assertThat(author.browser().body("/en/lessons/" + draft)).has(mainText("quokka"));
    assertThat(author.browser().body("/en/quizzes/" + draft + "/pick?answer=2"))
        .has(mainText("wombat"));
    assertThat(term.learner().body("/en/lessons/" + published)).doesNotContain("quokka");
    assertThat(finds(term.learner(), "quokka")).isFalse();
    for (String lesson : List.of(draft, published)) {
      assertThat(term.learner().get("/en/quizzes/" + lesson + "/pick").getStatus().value())
          .isEqualTo(404);
    }
  }

  private static boolean finds(Browser browser, String word) {
    return browser.body("/en/search/found?q=" + word).contains("/lessons/my-retries--");
  }
}
