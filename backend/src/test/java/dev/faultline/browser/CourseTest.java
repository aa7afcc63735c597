package dev.faultline.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.faultline.account.PasswordService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A course from its first administrator to its grades, with the learners on phones.
///
/// The setup link exists only while there is no administrator, so no other test may create one on
/// the shared {@link Site}.
@Tag("integration")
@ExtendWith(InBrowser.class)
class CourseTest {

  private static final String PASSWORD = "a long password";

  @Test
  void classGoesFromFirstSignInToGrades(Visitor admin) throws IOException {
    setPassword(
        admin,
        admin.bean(PasswordService.class).setupLink(/* revokesOthers= */ true).orElseThrow(),
        "root@example.edu",
        "Root");
    followQuickStart(admin);
    admin.open("/en/mine");
    Visitor teacher = admin.newVisitor();
    setPassword(teacher, invite(admin), "", "Ida");
    String joinLink = createCourse(teacher, "paxos/acceptor", name -> checkPage(teacher, name));
    String course = teacher.page().url();

    Visitor ann = admin.withPhone(ColorScheme.LIGHT);
    submit(ann, "Reference", "passed");
    join(ann, joinLink, "Ann");
    Visitor bob = admin.withPhone(ColorScheme.DARK);
    join(bob, joinLink, "Bob");
    submit(bob, "Starter", "failed");
    Visitor cai = admin.withPhone(ColorScheme.LIGHT);
    join(cai, joinLink, "Cai");

    ann.open(course);
    assertThat(ann.page().locator("main")).containsText("10 / 10");
    checkPage(ann, "learning");
    bob.open(course);
    assertThat(bob.page().locator("main")).containsText("score 0");
    assertThat(cai.page().locator("main")).containsText("Not submitted");

    for (String tab :
        List.of(
            "Members",
            "Settings",
            "Audit log",
            "Grades",
            "Progress",
            "Common mistakes",
            "Regrade",
            "Gradebook")) {
      follow(teacher, tab);
      checkPage(teacher, tab);
    }
    overrideBobsGrade(teacher);
    follow(teacher, "Grades");
    teacher.page().getByText("Not final, and left out").click();
    checkPage(teacher, "unfinished");
    Path csv =
        teacher.page().waitForDownload(() -> follow(teacher, "All grades for Moodle")).path();
    Assertions.assertThat(Files.readAllLines(csv))
        .endsWith(
            "ann@example.edu,,Ann,100.00,100.00",
            "bob@example.edu,,Bob,25.00,25.00",
            "cai@example.edu,,Cai,,");
    takeAssessedQuiz(teacher, cai);
    submitAssessedExercise(cai);
    startFromSyllabus(teacher);
  }

  private static void startFromSyllabus(Visitor teacher) {
    Page page = teacher.page();
    follow(teacher, "Start from a syllabus");
    page.getByLabel("First day").fill("2100-09-06");
    page.getByLabel("Holiday in the week from 2100-09-13").check();
    assertThat(page.locator(".course-weeks li")).hasCount(17);
    checkPage(teacher, "syllabus");
    press(teacher, "Create the assignments");
    follow(teacher, "Change dates");
    assertThat(page.getByLabel("Week 2: Remote calls · Due")).hasValue("2100-09-26T23:59");
    checkPage(teacher, "dates");
    correctAShiftAfterItsPreview(teacher);
  }

  private static void correctAShiftAfterItsPreview(Visitor teacher) {
    Page page = teacher.page();
    Locator days = page.getByLabel("By days");
    Locator apply = page.locator(".change-question button");
    days.fill("70");
    days.press("Enter");
    assertThat(apply).isEnabled();
    checkPage(teacher, "change");
    days.fill("7");
    assertThat(apply).isDisabled();
    days.press("Enter");
    assertThat(page.locator(".change-question")).containsText("2100-10-03 23:59");
    apply.click();
    assertThat(page.getByLabel("Week 2: Remote calls · Due")).hasValue("2100-10-03T23:59");
  }

  /// The steps of `docs/quick-start.md` after the first sign-in.
  private static void followQuickStart(Visitor admin) {
    String joinLink = createCourse(admin, "hello-fault/coffee", _ -> {});
    Visitor learner = admin.newVisitor();
    join(learner, joinLink, "Lea");

    follow(learner, "One coffee machine");
    AcceptorPanel panel = new AcceptorPanel(learner);
    panel.write(FirstLessonTest.starterThatSends());
    panel.submit();
    assertThat(panel.verdict()).hasAttribute("data-kind", "failed");

    follow(admin, "Grades");
    assertThat(admin.page().locator("tbody td")).hasText(new String[] {"28", "28"});
  }

  /// A built-in lesson is cached, so it learns of the account and its assignments through script.
  private static void takeAssessedQuiz(Visitor teacher, Visitor learner) {
    follow(teacher, "Assignments");
    follow(teacher, "Add an assignment");
    Page form = teacher.page();
    form.locator("[name=title]").fill("Exam");
    form.locator("[name=due]").fill("2199-03-02T23:59");
    form.locator("[name=assessed]").selectOption("true");
    form.locator("[name=maxAttempts]").fill("1");
    form.getByLabel("Search chapters").fill("START here");
    form.getByLabel("Search chapters").press("Enter");
    assertThat(form.locator(".assignment-lesson:visible")).hasCount(1);
    form.getByLabel("Whole lesson: Hello, fault").check();
    assertThat(form.locator("[value='PUZZLE:hello-fault/told-twice']")).isChecked();
    assertThat(form.locator("[value^='CHECK:']:checked")).hasCount(0);
    form.getByLabel("Whole lesson: Hello, fault").uncheck();
    form.getByLabel("Search chapters").fill("hello");
    form.locator("[value='EXERCISE:hello-fault/coffee']").check();
    form.locator("[value='QUIZ:hello-fault/duplicate-request']").check();
    form.getByLabel("Count public items too").check();
    press(teacher, "Save assignment");
    assertThat(form.locator("main")).containsText("Due 2199-03-02 23:59");

    learner.open("/en/lessons/hello-fault");
    Page page = learner.page();
    assertThat(page.locator(".account-link")).hasText("Cai");
    assertThat(page.locator("#exercise-hello-fault-coffee .assigned"))
        .containsText("New work counts");
    Locator quiz = page.locator("#page-quiz-duplicate-request");
    assertThat(quiz).containsText("Attempts used: 0 of 1");
    assertThat(page.locator(".htmx-settling")).hasCount(0);
    quiz.locator("[value='2']").check();
    assertThat(quiz).containsText("This answer has not been submitted");
    press(learner, "Submit answer");
    assertThat(quiz).containsText("Your answer is recorded");
    assertThat(quiz.locator("button")).isDisabled();
    assertThat(quiz.locator(".quiz-why")).hasCount(0);
  }

  /// The assignment's notice grows after the submission, and must not move the panes.
  private static void submitAssessedExercise(Visitor learner) {
    learner.open("/en/exercises/hello-fault/coffee");
    AcceptorPanel panel = new AcceptorPanel(learner);
    panel.find("[role=tab][data-pane=code]").click();
    double top = panel.find(".tabs").boundingBox().y;

    panel.submit();

    assertThat(learner.page().locator(".assigned")).containsText("Attempts used: 1 of 1");
    Assertions.assertThat(panel.find(".tabs").boundingBox().y).isEqualTo(top);
    checkPage(learner, "workspace");
  }

  private static void overrideBobsGrade(Visitor teacher) {
    Page page = teacher.page();
    follow(teacher, "Bob");
    follow(teacher, "Submitted");
    assertThat(page.locator("pre")).containsText("class MyAcceptor");
    checkPage(teacher, "code");
    follow(teacher, "Bob");
    page.getByText("Override this grade").click();
    page.getByLabel("Percentage").last().fill("25");
    page.getByLabel("Reason").last().fill("Explained the idea in class");
    press(teacher, "Save grade");
    press(teacher, "Apply this change");
    assertThat(page.locator("h3")).containsText("25%");
    checkPage(teacher, "learner");
  }

  private static void setPassword(Visitor visitor, String link, String email, String name) {
    visitor.open(link);
    checkPage(visitor, "password");
    if (!email.isEmpty()) {
      visitor.page().getByLabel("Email address").fill(email);
    }
    visitor.page().locator("[name=name]").fill(name);
    visitor.page().getByLabel("New password").fill(PASSWORD);
    press(visitor, "Save and sign in");
    assertThat(visitor.page().locator("main")).containsText("Signed in as " + name);
  }

  private static String invite(Visitor admin) {
    checkPage(admin, "mine");
    follow(admin, "Administration");
    admin.page().locator("input[name=email]").fill("ida@example.edu");
    press(admin, "Create an invitation link");
    return admin.page().locator("output").textContent();
  }

  private static String createCourse(Visitor teacher, String exercise, Consumer<String> onPage) {
    Page page = teacher.page();
    follow(teacher, "My courses");
    onPage.accept("courses");
    page.getByLabel("Title").fill("Distributed Systems");
    page.getByLabel("Time zone").fill("Europe/Berlin");
    press(teacher, "Create course");
    follow(teacher, "Add an assignment");
    page.getByLabel("Title", new Page.GetByLabelOptions().setExact(true)).fill("Week 1");
    page.locator("[name=due]").fill("2199-03-01T23:59");
    String item = "[value='EXERCISE:" + exercise + "']";
    page.locator("details:has(" + item + ") > summary").all().forEach(Locator::click);
    page.locator(item).check();
    onPage.accept("assignment");
    press(teacher, "Save assignment");
    assertThat(page.locator("main")).containsText("Due 2199-03-01 23:59");
    onPage.accept("teaching");
    return page.locator("output").textContent();
  }

  private static void join(Visitor learner, String link, String name) {
    Page page = learner.page();
    learner.open(link);
    follow(learner, "Create an account");
    page.getByLabel("Email address").fill(name + "@example.edu");
    page.locator("[name=name]").fill(name);
    page.getByLabel("New password").fill(PASSWORD);
    press(learner, "Create an account");
    assertThat(page.locator("h1")).hasText("Sign in");
    page.getByLabel("Password").fill(PASSWORD);
    // Only a browser with a guest's work has this box.
    page.getByLabel("Tick this only if it is yours").all().forEach(Locator::check);
    press(learner, "Sign in");
    press(learner, "Join the course");
    assertThat(page.locator("main")).containsText("Week 1");
  }

  private static void submit(Visitor learner, String strategy, String kind) {
    // AcceptorPanel needs the editor and the verdict side by side.
    learner.page().setViewportSize(1280, 800);
    AcceptorPanel panel = AcceptorPanel.open(learner, "en");
    panel.write(AcceptorPanel.source(strategy));
    panel.submit();
    assertThat(panel.verdict()).hasAttribute("data-kind", kind);
    learner.page().setViewportSize(390, 844);
  }

  private static void press(Visitor visitor, String button) {
    visitor.page().getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button)).click();
  }

  private static void follow(Visitor visitor, String link) {
    visitor
        .page()
        .locator("main")
        .getByRole(AriaRole.LINK, new Locator.GetByRoleOptions().setName(link))
        .click();
  }

  /// Checks that the open page is accessible and fits its screen.
  private static void checkPage(Visitor visitor, String name) {
    visitor.page().waitForLoadState();
    Assertions.assertThat(AccessibilityScanner.violations(visitor)).as(name).isEmpty();
    Assertions.assertThat(
            visitor.page().evaluate("document.documentElement.scrollWidth <= innerWidth"))
        .as(name)
        .isEqualTo(true);
  }
}
