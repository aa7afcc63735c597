package dev.faultline.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import dev.faultline.server.fixture.InstructorLessons;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.FileSystemUtils;

/// Tests live reload: an open lesson page updates when its author saves a file.
@Tag("integration")
@ExtendWith(InBrowser.class)
class OpenPageTest {

  private static final String LESSONS = "/lessons/my-lesson";
  private static final String BROKEN = "Lost words.\n\n:::poll one two";

  /// Longer than any screen.
  private static final String LONG = "A paragraph.\n\n".repeat(200);

  private static InstructorLessons lessons;
  private static TestServer server;

  @BeforeAll
  static void start(@TempDir Path folder) {
    lessons = new InstructorLessons(folder.resolve("mine"));
    server = TestServer.watching(folder.resolve("data"), lessons.root, ScriptedGrader.immediate());
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @BeforeEach
  void resetLesson(Visitor visitor) throws IOException {
    FileSystemUtils.deleteRecursively(
        lessons.root.resolve(lessons.file("en")).resolveSibling("assets"));
    String version = UUID.randomUUID().toString();
    lessons.text("The first text. " + version);
    awaitServed(visitor, "zh", version);
    awaitServed(visitor, "en", version);
  }

  @Test
  void reloadsAfterSave(Visitor visitor) {
    visitor.open(server.address() + "en" + LESSONS);
    assertThat(article(visitor)).containsText("The first text.");

    lessons.text("The second text.");

    assertThat(article(visitor)).containsText("The second text.");
    assertThat(article(visitor)).not().containsText("The first text.");
  }

  @Test
  void showsAnUntranslatedLessonAndReloadsItsImage(Visitor visitor) throws IOException {
    String svg = "<svg width='%d' height='20'><text y='15' style='fill:black'>Leader</text></svg>";
    lessons.attach("assets/选举 1.svg", svg.formatted(100)).text("![Election](assets/选举 1.svg)");
    Files.delete(lessons.root.resolve(lessons.file("zh")));
    awaitServed(visitor, "zh", "这一课只有英文版");
    visitor.open(server.address() + "zh" + LESSONS);
    Locator image = article(visitor).locator(".prose[lang=en] img");
    assertThat(article(visitor)).containsText("这一课只有英文版");
    assertThat(image).hasJSProperty("naturalWidth", 100);

    lessons.attach("assets/选举 1.svg", svg.formatted(200));

    assertThat(image).hasJSProperty("naturalWidth", 200);
  }

  @ParameterizedTest
  @CsvSource({
    "en, No problems., One problem, the directive ':::poll' is unknown, 'use exercise, sandbox'",
    "zh, 没有问题, 1 处问题, 没有指令 ':::poll', 可用的有 exercise、sandbox"
  })
  void keepsOldTextAndReportsErrorLocation(
      String language, String none, String one, String message, String fix, Visitor visitor) {
    Visitor second = visitor.newVisitor();
    visitor.open(server.address() + language + LESSONS);
    second.open(server.address() + language + "/problems");
    assertThat(second.page().locator("main")).containsText(none);

    lessons.text(BROKEN);

    String location = lessons.root.resolve(lessons.file("en")) + ":9";
    Locator banner = visitor.page().locator(".problem-banner");
    assertThat(banner).containsText(language.equals("en") ? "2 problems" : "2 处问题");
    assertThat(banner).containsText(location);
    assertThat(banner).containsText(message);
    assertThat(article(visitor)).containsText("The first text.");
    assertThat(second.page().locator(".problem-list li")).hasCount(2);
    Locator listed = second.page().locator(".problem-list li").first();
    assertThat(listed.locator(".problem-place")).hasText(location);
    assertThat(listed).containsText(message);
    assertThat(listed.locator(".problem-fix")).containsText(fix);

    lessons.text("zh", "The third text.");

    assertThat(banner).containsText(one);
    assertThat(second.page().locator(".problem-list li")).hasCount(1);
    assertThat(article(visitor)).containsText("The first text.");

    lessons.text("The third text.");

    assertThat(article(visitor)).containsText("The third text.");
    assertThat(visitor.page().locator(".problem-banner")).hasCount(0);
    assertThat(second.page().locator("main")).containsText(none);
  }

  @Test
  void keepsScrollPosition(Visitor visitor) {
    lessons.text(LONG);
    awaitServed(visitor, "en", "A paragraph.");
    visitor.open(server.address() + "en" + LESSONS);
    visitor.page().evaluate("scrollTo(0, 1500)");

    lessons.text(LONG + "The end.");

    assertThat(article(visitor)).containsText("The end.");
    visitor.page().waitForCondition(() -> scrolled(visitor) > 0);
    assertThat(scrolled(visitor)).isBetween(1_400.0, 1_600.0);
  }

  @Test
  void recoversWhenDeletedLessonReturns(Visitor visitor) {
    visitor.openMissing(server.address() + "en" + LESSONS);
    assertThat(article(visitor)).containsText("The first text.");

    lessons.deleteTexts();

    assertThat(article(visitor)).not().containsText("The first text.");

    lessons.text("The text is back.");

    assertThat(article(visitor)).containsText("The text is back.");
  }

  /// Waits until the server has loaded a version of the lesson that contains `text`.
  private static void awaitServed(Visitor visitor, String language, String text) {
    var client = server.browser();
    visitor
        .page()
        .waitForCondition(() ->
            String.valueOf(client.get("/" + language + LESSONS).getResponseBody()).contains(text));
  }

  private static Locator article(Visitor visitor) {
    return visitor.page().locator("main");
  }

  private static double scrolled(Visitor visitor) {
    return ((Number) visitor.page().evaluate("scrollY")).doubleValue();
  }
}
