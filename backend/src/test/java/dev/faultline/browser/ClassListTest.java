package dev.faultline.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.FilePayload;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestCourse;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A registrar's list from its upload to a confirmed match, on a phone's screen without script.
@Tag("integration")
@ExtendWith(InBrowser.class)
class ClassListTest {

  private static final String LIST =
      "点名册\n序号,学号,姓名,性别,教学单位\n1,2026010001,林小禾,女,计科2601\n2,2026010002,李雷,男,计科2601\n";

  @Test
  void listIsCorrectedImportedAndMatched(Visitor visitor) {
    TestCourse course = TestCourse.create(SharedServers.real());
    String members = "/courses/" + course.course().id() + "/members";
    Page teacher = open(visitor, course.instructor(), "/zh" + members);

    teacher
        .locator("[name=file]")
        .setInputFiles(new FilePayload("list.csv", "text/csv", LIST.getBytes(UTF_8)));
    press(teacher, "预览导入");
    teacher.locator("[name=SECTION]").selectOption("4");
    teacher.locator("[name=omit]").fill("4");
    press(teacher, "更新预览");
    assertThat(teacher.locator(".form-rows")).containsText("林小禾 · 2026010001 · 计科2601");
    press(teacher, "导入");
    assertThat(teacher.locator(".form-saved")).containsText("新增 1 人");

    Page learner = open(visitor, course.learner(), "/en/join/" + course.course().joinCode());
    learner.getByLabel("Student number").fill("2026010001");
    press(learner, "Save the number");
    assertThat(learner.locator("main")).containsText("Week 1");

    teacher.navigate(visitor.address().resolve("/en" + members).toString());
    teacher.getByLabel("Match to 林小禾").check();
    press(teacher, "Confirm the selected matches");
    assertThat(teacher.locator("main")).containsText(course.member().email() + " 2026010001");
  }

  private static Page open(Visitor visitor, TestAccounts.TestUser user, String path) {
    Visitor plain = visitor.withoutScript();
    plain.page().setViewportSize(390, 844);
    plain
        .page()
        .context()
        .addCookies(
            List.of(
                new Cookie("session", user.browser().cookie("session"))
                    .setUrl(visitor.address().toString())));
    plain.open(path);
    return plain.page();
  }

  /// Checks that the page fits the screen before leaving it.
  private static void press(Page page, String button) {
    page.waitForLoadState();
    Assertions.assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth"))
        .as(button)
        .isEqualTo(true);
    page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button).setExact(true))
        .click();
  }
}
