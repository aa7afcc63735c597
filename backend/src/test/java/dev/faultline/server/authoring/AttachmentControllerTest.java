package dev.faultline.server.authoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.InstructorLessons;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.HttpHeaders;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// How the files of an instructor's lesson are served.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class AttachmentControllerTest {

  private InstructorLessons lessons;
  private TestServer server;
  private Browser browser;

  @BeforeAll
  void serve(@TempDir Path folder) {
    lessons =
        new InstructorLessons(folder.resolve("mine"))
            .attach("assets/图 1;100%.gif", "GIF89a")
            .attach("a.svg", "<svg><script>alert(1)</script><text>Leader</text></svg>")
            .attach("a.pdf", "%PDF-1.7")
            .attach("a.html", "<script>alert(1)</script>")
            .attach("a.js", "alert(1)")
            .attach("gone.zip", "PK")
            .attach("unused.gif", "GIF89a")
            .text("zh", "## 选举\n\n文字。")
            .text(
                "en",
                "[gif](assets/图%201;100%25.gif) [svg](a.svg) [pdf](a.pdf) [html](a.html) [js](a.js) [zip](gone.zip)");
    server =
        TestServer.withCustomContent(
            folder.resolve("data"), lessons.root, ScriptedGrader.immediate());
    browser = server.browser();
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource({
    "gif, image/gif, inline",
    "svg, image/svg+xml, inline",
    "pdf, application/pdf, inline",
    "html, application/octet-stream, attachment",
    "js, application/octet-stream, attachment"
  })
  void fileHasASafeType(String link, String type, String disposition) {
    HttpHeaders headers = browser.get(url(link)).getResponseHeaders();

    assertThat(headers.getFirst("Content-Type")).isEqualTo(type);
    assertThat(headers.getContentDisposition().getType()).isEqualTo(disposition);
    assertThat(headers.getFirst("X-Content-Type-Options")).isEqualTo("nosniff");
    assertThat(headers.get("Content-Security-Policy"))
        .singleElement()
        .asString()
        .contains(link.equals("pdf") ? "script-src 'none'" : "sandbox");
  }

  @Test
  void svgIsSanitised() {
    assertThat(browser.body(url("svg"))).contains("Leader").doesNotContain("alert");
  }

  @ParameterizedTest
  @ValueSource(strings = {"svg", "pdf"})
  void fileIsSentAgainOnlyWhenItHasChanged(String link) {
    String text = browser.body(url(link));
    String eTag = Objects.requireNonNull(browser.get(url(link)).getResponseHeaders().getETag());
    EntityExchangeResult<String> unchanged = revalidate(link, eTag);
    assertThat(unchanged.getStatus().value()).isEqualTo(304);
    assertThat(unchanged.getResponseHeaders().getFirst("Content-Security-Policy"))
        .doesNotContain("'self'");

    lessons.attach("a." + link, text + "\n");

    assertThat(revalidate(link, eTag).getStatus().value()).isEqualTo(200);
  }

  @Test
  void partOfAFileCanBeRequested() {
    EntityExchangeResult<String> part =
        browser.send(browser.to("GET", url("pdf")).header("Range", "bytes=1-3"));

    assertThat(part.getResponseBody()).isEqualTo("PDF");
  }

  @Test
  void servesOnlyReferencedFiles() throws IOException {
    Files.delete(lessons.root.resolve(lessons.file("en")).resolveSibling("gone.zip"));

    assertThat(browser.get(url("zip")).getStatus().value()).isEqualTo(404);
    assertThat(browser.get("/files/my-lesson/unused.gif").getStatus().value()).isEqualTo(404);
    assertThat(browser.body(url("js").replace("a.js", "lesson.en.md"))).isEqualTo("alert(1)");
  }

  @Test
  void lessonWhoseLanguagesHaveDifferentHeadingsCanBeSearched() {
    assertThat(browser.body("/zh/search?q=%E9%80%89%E4%B8%BE%20%E6%96%87%E5%AD%97"))
        .contains("/zh/lessons/my-lesson");
  }

  private EntityExchangeResult<String> revalidate(String link, String eTag) {
    return browser.send(browser.to("GET", url(link)).header("If-None-Match", eTag));
  }

  private String url(String link) {
    String page = browser.body("/en/lessons/my-lesson");
    return Html.first(page, "a[href^=/files/]:matches(^" + link + "$)").attr("href");
  }
}
