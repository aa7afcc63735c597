package dev.faultline.server.authoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.WithServer;
import dev.faultline.teaching.authoring.store.ContentCheckout;
import dev.faultline.teaching.authoring.store.CourseFileTable;
import dev.faultline.teaching.authoring.store.DraftFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Lessons within the size limit that once took minutes, or the whole heap. `LargeContentSuite` has
/// every construct.
@Tag("integration")
class LargeLessonTest extends WithServer {

  private final TestAuthor author = TestAuthor.withLesson(server);
  private final LargeDraft draft = new LargeDraft(author, "my-retries");

  @ParameterizedTest
  @CsvSource({
    "sparse table, 189000, the table has 500 columns and 62333 rows",
    "uses of a long link, 250000, the uses of link definitions add up",
    "panels, 20000, more than 100 panels",
    "comparisons, 30000, already appears in line",
    "nested quotations, 250000, nested"
  })
  void isRefusedWithItsCauseAndCanStillBeEdited(String construct, int size, String error) {
    LargeDraft.Cost cost = draft.saveLesson(LargeMarkdown.text(construct, size));

    assertThat(cost.errors()).anyMatch(it -> it.contains(error));
    assertThat(author.browser().body(author.base())).contains("my-retries");
    assertThat(author.browser().body(author.base() + "/edit?file=" + TestAuthor.TEXT))
        .contains(":::exercise call");
    author.browser().body(author.base() + "/versions");
  }

  @ParameterizedTest
  @CsvSource({"long heading, 120000", "title, 120000", "quizzes, 70000"})
  void isRendered(String construct, int size) {
    assertThat(draft.saveLesson(LargeMarkdown.text(construct, size)).errors()).isEmpty();
  }

  @Test
  void lessonThatExhaustsTheHeapBecomesAProblemOfItsDraft() {
    DraftFolder files =
        DraftFolder.inMemory(
            author.draft(),
            hash -> server.context().getBean(CourseFileTable.class).read(author.id(), hash));

    try (ContentCheckout checkout = new ContentCheckout()) {
      assertThat(
              checkout.read(
                  author.id(),
                  files,
                  _ -> {
                    throw new OutOfMemoryError("Java heap space");
                  }))
          .hasValueSatisfying(it -> assertThat(it.errors()).hasSize(1));
    }
  }
}
