package dev.faultline.server.exercise;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noLink;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.Html.oneElement;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.WithServer;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.http.MediaType;
import org.springframework.test.web.reactive.server.EntityExchangeResult;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/// Listing, comparing, exporting, transferring and deleting a visitor's work, without JavaScript.
class SubmissionHistoryPagesTest extends WithServer {

  private static String text(Browser browser, String path) {
    return String.valueOf(browser.get(path).getResponseBody());
  }

  private static final Pattern CODE =
      Pattern.compile("<output>([A-Z2-9]{4}(?:-[A-Z2-9]{4}){2})</output>");

  @Test
  void myWorkListsEveryLessonAndOpensThoseInProgress() {
    Browser browser = server.browser();
    assertThat(text(browser, "/en/mine"))
        .has(mainText("Start here", "One coffee machine"))
        .has(elementWithText(".difficulty", "Easy"))
        .has(noElement("details[open]"))
        .has(noLink("mine.zip"))
        .has(noText("??"));

    grade(browser, "class A {}");

    assertThat(text(browser, "/en/mine"))
        .has(oneElement("details[open]"))
        .has(oneElement(":matchesOwn(^passed$)"))
        .containsPattern(">1 of \\d+ done<")
        .has(links("/en/mine/history", "mine.zip"));
  }

  @Test
  void submissionsAreListedAndAnyTwoCompared() {
    Browser browser = server.browser();
    UUID first = grade(browser, "class A {\n  int before;\n}");
    UUID second = grade(browser, "class A {\n  int after;\n}");

    String list = browser.get("/en/mine/history").getResponseBody();
    String comparison = text(browser, "/en/mine/comparison?of=" + second + "&of=" + first);

    assertThat(list)
        .has(mainText("100 of 100"))
        .has(elements("[value='" + first + "']", "[value='" + second + "']"));
    assertThat(comparison.indexOf("before")).isBetween(0, comparison.indexOf("after"));
    assertThat(status(browser.get("/en/mine/comparison?of=" + first))).isEqualTo(400);
    assertThat(status(server.browser().get("/en/mine/comparison?of=" + first + "&of=" + second)))
        .isEqualTo(404);
  }

  @Test
  void deviceCodeMergesWorkAndIsSingleUse() {
    Browser computer = server.browser();
    grade(computer, "class OfComputer {}");
    Browser phone = server.browser();
    grade(phone, "class OfPhone {}");
    Matcher matcher = CODE.matcher(post(computer, "/en/mine/code", "", "").getResponseBody());
    assertThat(matcher.find()).isTrue();
    String code = matcher.group(1).toLowerCase(Locale.ROOT).replace('-', '+');

    assertThat(phone.get("/en/mine/device?code=" + code).getResponseBody())
        .has(mainText("the work of the other device: one exercise", "Nothing is lost"));
    assertThat(status(post(phone, "/en/mine/device", "code", code))).isEqualTo(303);

    assertThat(text(phone, "/en/mine/history").split("type=\"checkbox\"", -1)).hasSize(3);
    assertThat(text(computer, "/en/mine/history").split("type=\"checkbox\"", -1)).hasSize(3);
    assertThat(status(post(server.browser(), "/en/mine/device", "code", code))).isEqualTo(400);
  }

  @Test
  void wrongCodesFromTheSameAddressDoNotBlockAValidOne() {
    Browser computer = server.browser();
    grade(computer, "class OfComputer {}");
    Matcher matcher = CODE.matcher(post(computer, "/en/mine/code", "", "").getResponseBody());
    assertThat(matcher.find()).isTrue();
    Browser classmate = server.browser();
    for (int i = 0; i < 30; i++) {
      assertThat(status(classmate.get("/en/mine/device?code=WRONG" + i))).isEqualTo(400);
    }

    assertThat(status(server.browser().get("/en/mine/device?code=" + matcher.group(1))))
        .isEqualTo(200);
  }

  @Test
  void confirmedDeletionRemovesAllWork() {
    Browser browser = server.browser();
    UUID submission = grade(browser, "class A {}");
    String visitor = browser.cookie("visitor");
    assertThat(browser.get("/zh/mine/deletion").getResponseBody()).has(mainText("无法恢复"));

    String after = post(browser, "/zh/mine/deletion", "sure", "yes").getResponseBody();

    assertThat(after).has(elements("[data-forget]"));
    assertThat(browser.cookie("visitor")).isEmpty();
    Browser sameVisitor = server.browser().with("visitor", visitor);
    assertThat(status(sameVisitor.get("/zh/submissions/" + submission))).isEqualTo(404);
  }

  @Test
  void exportsAllWorkAsAZipFile() {
    Browser browser = server.browser();
    grade(browser, "class A {}");

    EntityExchangeResult<String> zip = browser.get("/api/mine.zip?lang=zh");

    assertThat(status(zip)).isEqualTo(200);
    assertThat(zip.getResponseHeaders().getContentDisposition().getFilename())
        .isEqualTo("faultline-work.zip");
    assertThat(zip.getResponseBody()).startsWith("PK").contains("MyAcceptor.java");
  }

  private static UUID grade(Browser browser, String source) {
    UUID submission = browser.submitForId("paxos/acceptor", source);
    browser.get("/en/submissions/" + submission + "/events");
    return submission;
  }

  private static EntityExchangeResult<String> post(
      Browser browser, String path, String field, String value) {
    browser.get("/en/mine");
    MultiValueMap<String, String> form = new LinkedMultiValueMap<>();
    form.add("_csrf", browser.csrf());
    form.add(field, value);
    return browser.send(
        browser
            .to("POST", path)
            .contentType(MediaType.APPLICATION_FORM_URLENCODED)
            .bodyValue(form));
  }

  private static int status(EntityExchangeResult<?> result) {
    return result.getStatus().value();
  }
}
