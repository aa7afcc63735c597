package dev.faultline.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.FrameLocator;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import dev.faultline.infrastructure.visitor.AccountRole;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// An instructor writes, checks, publishes and assigns a lesson, and a learner passes it.
@Tag("integration")
@ExtendWith(InBrowser.class)
class LessonEditorTest {

  private static final LocatorAssertions.HasAttributeOptions LONG_TIMEOUT =
      new LocatorAssertions.HasAttributeOptions().setTimeout(240_000);
  private static final String PIXEL =
      "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==";

  @Test
  void emptyCourseGetsALessonThatALearnerPasses(Visitor teacher) {
    String joinLink = createCourse(teacher);
    checkPage(teacher, "empty");
    createLesson(teacher);
    Page page = teacher.page();

    append(teacher, "\nA retry needs a request id.\n");
    assertThat(preview(teacher).locator("article")).containsText("A retry needs a request id.");
    append(teacher, "\n:::exercise missing\n");
    assertThat(page.locator(".cm-lint-marker-error")).hasCount(1);
    assertThat(page.locator("#problems")).containsText("missing");
    checkPage(teacher, "problem");
    page.keyboard().press("ControlOrMeta+z");
    assertThat(page.locator("#problems li")).hasCount(0);
    pasteImage(teacher);
    assertThat(preview(teacher).locator("article img")).hasCount(1);
    checkPage(teacher, "editor");

    follow(teacher, "Task");
    field(page, "title/en").fill("One filter for us");
    assertThat(preview(teacher).locator("article")).containsText("One filter for us");
    checkPage(teacher, "task");
    follow(teacher, "Reference");
    assertThat(page.locator("main")).containsText("Your solution. It must pass.");
    String reference = Objects.requireNonNull(page.locator("#source").getAttribute("data-text"));

    append(teacher, "oops");
    press(teacher, "Check and publish");
    assertThat(page.locator("#check")).hasAttribute("data-state", "FAILED", LONG_TIMEOUT);
    assertThat(page.locator("#check")).containsText(Pattern.compile("Reference.java:\\d+ "));
    follow(teacher, "Reference.java:");
    page.locator("#source .cm-content").click();
    page.keyboard().press("ControlOrMeta+a");
    teacher.paste(reference);

    checkAndPublish(teacher);
    follow(teacher, "Add an assignment");
    page.getByLabel("Title", new Page.GetByLabelOptions().setExact(true)).fill("Week 1");
    page.locator("[name=due]").fill("2199-03-01T23:59");
    page.locator("[value^='EXERCISE:my-retries']").check();
    page.locator("[value^='QUIZ:my-retries']").check();
    press(teacher, "Save assignment");

    pass(teacher.newVisitor(), joinLink, reference);
  }

  @Test
  void recordedRunBecomesAFigureAndAPuzzle(Visitor teacher) {
    createCourse(teacher);
    createLesson(teacher);
    Page page = teacher.page();
    press(teacher, "New exercise");
    page.locator("dialog[open] select").selectOption("hello-fault/coffee");
    page.getByLabel("Name in links").fill("coffee");
    press(teacher, "Insert exercise");
    assertThat(preview(teacher).locator("article")).containsText("coffee machine");

    recordRun(teacher, "option:not([value*=strategy])[value$='remote&preset=calm']", "drop");
    checkPage(teacher, "scenario");
    press(teacher, "Insert as puzzle");
    assertThat(page.locator("#scenario-dialog [role=alert]")).containsText("wrong/");
    Assertions.assertThat(teacher.takeErrors()).singleElement().asString().contains("400");
    press(teacher, "Insert as figure");
    assertThat(page.locator("#source .cm-content")).containsText(Pattern.compile("do: \\d+ drop"));
    assertThat(preview(teacher).locator("#figure-run")).isVisible();
    checkPage(teacher, "figure");

    recordRun(teacher, "option[value*='remote&preset=calm&strategy']", "duplicate");
    press(teacher, "Insert as puzzle");
    assertThat(page.locator(".authoring-tabs")).containsText("puzzle");
    assertThat(preview(teacher).locator("article")).containsText("Break this implementation");

    checkAndPublish(teacher);
    follow(teacher, "Back to the course’s draft");
    checkPage(teacher, "lessons");
    follow(teacher, "Versions");
    checkPage(teacher, "versions");
  }

  @Test
  void customExerciseGetsAPanelAFigureAndAPuzzle(Visitor teacher) {
    Page page = createCustomExercise(teacher);

    recordRun(teacher, "option[value$='calm&written=./sum']", "drop");
    press(teacher, "Insert as figure");
    assertThat(preview(teacher).locator("#figure-run")).isVisible();
    assertThat(page.locator("#problems .warning")).containsText("caption");
    press(teacher, "Panel, figure, experiment or puzzle");
    press(teacher, "Insert as panel");
    assertThat(page.locator("#source .cm-content")).containsText(":::sandbox engine=./sum");
    recordRun(teacher, "[label='wrong/CountsRetries'] [value*=calm]", "duplicate");
    press(teacher, "Insert as puzzle");
    assertThat(page.locator(".authoring-tabs")).containsText("puzzle");
    assertThat(preview(teacher).locator("article")).containsText("Break this implementation");

    recordRun(teacher, "[label='wrong/CountsRetries'] [value*=calm]", "duplicate");
    press(teacher, "Insert as experiment");
    assertThat(page.locator("#source .cm-content")).containsText("strategy=CountsRetries");
    assertThat(preview(teacher).locator("#page-experiment-predict")).containsText("Duplicate");

    String editor = page.url();
    page.navigate(editor.replaceFirst("/content/.*", "/assignments/new"));
    assertThat(page.locator(".course-choices strong"))
        .containsText(new String[] {"figure", "panel", "puzzle"});

    page.navigate(editor);

    for (String tab : List.of("Starter", "Spec")) {
      page.locator(".authoring-tabs a:text-is('" + tab + "')").last().click();
      append(teacher, "oops");
      assertThat(page.locator(".cm-lint-marker-error")).hasCount(1);
    }
    leaveInvalidDraft(teacher);
  }

  @Test
  void formRepairsUndeclaredIdsAndKeepsTheOtherYaml(Visitor teacher) {
    Page page = createCustomExercise(teacher);
    page.locator(".authoring-tabs a:text-is('Task')").last().click();
    assertThat(field(page, "title/en")).isVisible();
    String yaml = Objects.requireNonNull(page.locator("#source").getAttribute("data-text"));
    press(teacher, "YAML");
    append(teacher, "[");
    page.locator("#show-form").click();
    assertThat(page.locator("#form-unsupported")).isVisible();
    page.locator("#source .cm-content").press("ControlOrMeta+a");
    teacher.paste(yaml.replace("id: lossy", "id: gone") + "same: { a: 3.10 } # Mine.\n");
    page.locator("#show-form").click();
    assertThat(page.locator("#exercise-form .form-problem")).containsText("gone");
    checkPage(teacher, "form");
    Page second = page.context().newPage();
    second.navigate(page.url());

    field(page, "stages/0/families/1/id").selectOption("lossy");
    field(page, "difficulty").selectOption("hard");
    page.locator("#exercise-form [name^='wrong/CountsRetries']:not(:checked)[type=checkbox]")
        .first()
        .check();
    page.getByText("Add rule").first().click();
    page.keyboard().insertText("“Why?” a: b, #3\n\n多数派");

    assertThat(preview(teacher).locator("article")).containsText("“Why?” a: b, #3");
    page.reload();
    Assertions.assertThat(page.locator("#source").getAttribute("data-text"))
        .contains("same: { a: 3.10 } # Mine.", "reveal: trace", "difficulty: hard");
    assertThat(page.locator("#exercise-form [name='wrong/CountsRetries/breaks']:checked"))
        .hasCount(2);
    field(second, "title/en").fill("Theirs");
    assertThat(second.locator("#save-problem")).containsText("your changes are not saved");
    leaveInvalidDraft(teacher);
  }

  @Test
  void secondEditorSeesConflictAndKeepsTheirText(Visitor teacher) {
    createCourse(teacher);
    createLesson(teacher);
    Page second = teacher.page().context().newPage();
    second.navigate(teacher.page().url());

    append(teacher, "\nFirst.");
    assertThat(teacher.page().locator("#save-state")).hasText("Draft saved.");
    second.locator("#source .cm-content").click();
    second.keyboard().press("ControlOrMeta+End");
    second.keyboard().insertText("\nSecond.");

    assertThat(second.locator("#save-problem")).containsText("your changes are not saved");
    second.locator("#keep-mine").click();
    assertThat(second.frameLocator("#preview iframe:not(.loading)").locator("article"))
        .containsText("Second.");
  }

  @Test
  void sameImageCanBeChosenTwice(Visitor teacher, @TempDir Path folder) throws IOException {
    createCourse(teacher);
    createLesson(teacher);
    Path image = Files.write(folder.resolve("a.png"), Base64.getDecoder().decode(PIXEL));
    append(teacher, "\n");

    for (int count = 1; count <= 2; count++) {
      teacher.page().setInputFiles("#image", image);

      assertThat(teacher.page().locator("#image")).hasValue("");
      assertThat(preview(teacher).locator("article img")).hasCount(count);
    }
  }

  @Test
  void uploadedMarkdownBecomesALesson(Visitor teacher) throws IOException {
    createCourse(teacher);
    createLesson(teacher);
    Page page = teacher.page();
    page.navigate(page.url().replaceFirst("/content/.*", "/content"));
    byte[] notes = "# Quorums\r\n\r\n多数派 overlap.\r\n".getBytes(StandardCharsets.UTF_8);

    ByteArrayOutputStream zip = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(zip)) {
      for (String name : List.of("Exam.md", "Week.md")) {
        out.putNextEntry(new ZipEntry(name));
        out.write('x');
      }
    }

    page.getByText("Upload Markdown or a zip file").click();
    page.setInputFiles("#upload input", new FilePayload("a.zip", "", zip.toByteArray()));
    page.click("#upload button");
    page.getByLabel("Exam.md").uncheck();
    page.dblclick("#import button");
    assertThat(page.locator("#import-files")).containsText("not ticked (1)Exam.md");
    page.locator("#upload input")
        .setInputFiles(new FilePayload("quorums.md", "text/markdown", notes));
    page.locator("#upload button").click();
    page.locator("main li:has-text('Quorums') a:text-is('Edit')").click();

    assertThat(preview(teacher).locator("article")).containsText("多数派 overlap.");
  }

  /// Returns the course's join link, and leaves its empty list of lessons open.
  private static String createCourse(Visitor teacher) {
    teacher.signUp("Ida", AccountRole.INSTRUCTOR);
    Page page = teacher.page();
    teacher.open("/en/courses");
    page.getByLabel("Title").fill("Distributed Systems");
    page.getByLabel("Time zone").fill("Europe/Berlin");
    press(teacher, "Create course");
    String joinLink = page.locator("output").textContent();
    follow(teacher, "Write a lesson");
    return joinLink;
  }

  /// Leaves the editor open.
  private static void createLesson(Visitor teacher) {
    teacher.page().getByLabel("Title").fill("Retries");
    press(teacher, "Create lesson");
    assertThat(preview(teacher).locator("h1")).hasText("Retries");
  }

  private static Page createCustomExercise(Visitor teacher) {
    createCourse(teacher);
    createLesson(teacher);
    press(teacher, "New exercise");
    teacher.page().getByLabel("Name in links").fill("sum");
    press(teacher, "Insert exercise");
    teacher.page().locator(".authoring-tabs a:text-is('Spec')").waitFor();
    assertThat(preview(teacher).locator("article")).containsText("MyCounter");
    return teacher.page();
  }

  /// A preview that is still loading when its lesson becomes invalid gets 404.
  private static void leaveInvalidDraft(Visitor teacher) {
    teacher.leave();
    Assertions.assertThat(teacher.takeErrors()).allMatch(it -> it.contains("404"));
  }

  private static Locator field(Page page, String path) {
    return page.locator("#exercise-form [name='" + path + "']");
  }

  private static void recordRun(Visitor teacher, String option, String action) {
    Page page = teacher.page();
    press(teacher, "Panel, figure, experiment or puzzle");
    FrameLocator panel = page.frameLocator("#scenario-dialog iframe");
    assertThat(panel.locator(".explore")).isVisible();
    String scenario = page.locator("#scenario-dialog " + option).getAttribute("value");
    page.waitForResponse(
        response -> response.url().endsWith(scenario),
        () -> page.locator("#scenario-dialog select").selectOption(scenario));
    page.waitForFunction(
        "q => document.querySelector('#scenario-dialog iframe').contentWindow.location.search === '?' + q",
        scenario);
    assertThat(panel.locator(".explore[data-scripted]")).isVisible();
    Locator button = panel.locator(".message:not([hidden]) button[value^=" + action + "]").first();
    if (button.count() == 0) {
      panel.locator(".stepper .step-on").click();
    }
    button.dispatchEvent("click");
    assertThat(panel.locator(".undo")).hasCount(1);
  }

  private static void checkAndPublish(Visitor teacher) {
    press(teacher, "Check and publish");
    assertThat(teacher.page().locator("#check"))
        .hasAttribute("data-state", Pattern.compile("PASSED|FAILED|STOPPED"), LONG_TIMEOUT);
    checkPage(teacher, "check");
    assertThat(teacher.page().locator("#check")).containsText("No existing grade would change");
    press(teacher, "Publish to the course");
    assertThat(teacher.page().locator("main")).containsText("Published.");
  }

  private static void pass(Visitor learner, String joinLink, String solution) {
    learner.signUp("Ann", AccountRole.LEARNER);
    Page page = learner.page();
    learner.open(joinLink);
    press(learner, "Join the course");
    follow(learner, "Retries");
    page.getByLabel("The client cannot tell.").check();
    page.locator(".quiz-check button").click();
    assertThat(page.locator(".quiz .so-far")).containsText("answered correctly");
    follow(learner, "Open in full window");
    page.waitForURL("**/exercises/**");
    page.locator(".panel .cm-content").click();
    page.keyboard().press("ControlOrMeta+a");
    learner.paste(solution);
    page.locator(".actions [value=submit]").click();
    assertThat(page.locator(".verdict .outcome")).hasAttribute("data-kind", "passed", LONG_TIMEOUT);
    page.locator(".panel .back a").click();
    follow(learner, "Back to the course");
    assertThat(page.locator("main")).containsText("Total so far: 100%");
    checkPage(learner, "learner");
  }

  private static void append(Visitor teacher, String text) {
    teacher.page().locator("#source .cm-content").click();
    teacher.page().keyboard().press("ControlOrMeta+End");
    teacher.page().keyboard().insertText(text);
  }

  private static void pasteImage(Visitor teacher) {
    teacher
        .page()
        .locator("#source .cm-content")
        .evaluate(
            """
            (editor, png) => {
              const clipboardData = new DataTransfer();
              clipboardData.items.add(new File([Uint8Array.from(atob(png), c => c.charCodeAt(0))], "a.png", {type: "image/png"}));
              editor.dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true, composed: true, cancelable: true}));
            }\
            """,
            PIXEL);
  }

  private static FrameLocator preview(Visitor teacher) {
    return teacher.page().frameLocator("#preview iframe:not(.loading)");
  }

  private static void press(Visitor visitor, String button) {
    visitor.page().getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button)).click();
  }

  private static void follow(Visitor visitor, String link) {
    visitor
        .page()
        .locator("main")
        .getByRole(AriaRole.LINK, new Locator.GetByRoleOptions().setName(link))
        .first()
        .click();
  }

  /// Checks that the open page is accessible, and fits a wide screen and a phone.
  private static void checkPage(Visitor visitor, String name) {
    Page page = visitor.page();
    page.waitForLoadState();
    for (int width : new int[] {390, 1280}) {
      page.setViewportSize(width, 800);
      Assertions.assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth"))
          .as(name)
          .isEqualTo(true);
    }
    Assertions.assertThat(AccessibilityScanner.violations(visitor)).as(name).isEmpty();
  }
}
