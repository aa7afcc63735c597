package dev.faultline.server.authoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.ContentNamespace;
import dev.faultline.content.model.Language;
import dev.faultline.server.fixture.TestAuthor;
import java.time.Duration;
import java.util.List;
import org.springframework.test.web.reactive.server.FluxExchangeResult;

/// Saves large files into a draft, and measures what they cost the server.
record LargeDraft(TestAuthor author, String lessonId) {

  /// Just below the limit of a text file.
  static final int LIMIT_BYTES = 250_000;

  private static final long MAX_PAGE_BYTES = 10 << 20;

  /// What saving a file and opening its lesson took.
  ///
  /// @param errors in English
  record Cost(Duration processorTime, List<String> errors) {}

  /// Saves `markdown` as the text of [TestAuthor#withLesson], whose exercise must stay in it.
  Cost saveLesson(String markdown) {
    String exercise = "\n\n:::exercise call\n\n";
    return save(
        TestAuthor.TEXT, markdown.startsWith("---") ? markdown + exercise : exercise + markdown);
  }

  /// Expects the save and the lesson's page to get responses of a moderate size, and no 5xx.
  Cost save(String path, String text) {
    Duration before = processorTime();
    assertThat(author.save(path, author.draft().hashAt(path), text).getStatus().value())
        .isEqualTo(200);
    FluxExchangeResult<byte[]> page =
        author
            .browser()
            .to("GET", "/en/lessons/" + ContentNamespace.draft(author.id()).qualify(lessonId))
            .exchange()
            .returnResult(byte[].class);
    assertThat(page.getStatus().value()).isIn(200, 404);
    assertThat(page.getResponseBody().map(it -> (long) it.length).reduce(0L, Long::sum).block())
        .isLessThan(MAX_PAGE_BYTES);
    Duration used = processorTime().minus(before);
    List<String> errors =
        author.content().errors().stream().limit(10).map(it -> it.message(Language.EN)).toList();
    assertThat(errors).noneMatch(it -> it.contains("cannot be read:"));
    return new Cost(used, errors);
  }

  private static Duration processorTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }
}
