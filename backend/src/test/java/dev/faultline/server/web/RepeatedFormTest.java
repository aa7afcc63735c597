package dev.faultline.server.web;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import java.net.URI;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// A form that is sent twice does its work once, also without JavaScript.
@Tag("slow")
class RepeatedFormTest {
  private final TestServer server = SharedServers.scripted();
  private final TestTerm term = TestTerm.create(server);
  private final Browser teacher = term.teacher();

  @Test
  void simultaneousClicksCreateOneAssignmentAndAllLeadToIt() throws Exception {
    String key = Html.field(teacher.body(term.page() + "/assignments/new"), "_once");
    Callable<EntityExchangeResult<String>> click =
        () ->
            teacher.post(
                term.page() + "/assignments",
                "_once",
                key,
                "title",
                "Twice",
                "due",
                term.in(60),
                "item",
                "QUIZ:" + TestTerm.QUIZ);

    try (ExecutorService clicks = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<EntityExchangeResult<String>> it :
          clicks.invokeAll(Collections.nCopies(6, click))) {
        assertThat(it.get().getResponseHeaders().getLocation()).asString().startsWith(term.page());
      }
    }

    assertThat(term.json("").path("assignments").findValuesAsString("title"))
        .containsOnlyOnce("Twice");
  }

  @Test
  void onlyTheSameFieldsFromTheSamePageAreARepeat() {
    String key = Html.field(teacher.body("/en/courses"), "_once");
    URI first = create(key, "Autumn");

    assertThat(create(key, "Autumn")).isEqualTo(first);
    assertThat(create(key, "Spring")).isNotNull().isNotEqualTo(first);
    assertThat(create(Html.field(teacher.body("/en/courses"), "_once"), "Autumn"))
        .isNotNull()
        .isNotEqualTo(first);
  }

  @Test
  void refusedFormRunsAgain() {
    String[] form = {
      "_once",
      "key",
      "title",
      "Exam",
      "due",
      term.in(60),
      "item",
      "QUIZ:" + TestTerm.QUIZ,
      "assessed",
      "true"
    };

    assertThat(teacher.post(term.page() + "/assignments", form).getStatus().value()).isEqualTo(400);
    assertThat(teacher.post(term.page() + "/assignments", form).getResponseBody())
        .has(mainText("could already get the answer"));
  }

  @Test
  void repeatedSignInSetsItsCookieAgain() {
    Browser browser = server.browser();
    String[] form = {
      "_once", "key", "email", "ann@example.org", "name", "Ann", "password", "correct horse battery"
    };
    browser.post("/en/sign-up", form);

    for (int click = 0; click < 2; click++) {
      assertThat(browser.with("session", "").post("/en/sign-in", form).getResponseCookies())
          .containsKey("session");
    }
  }

  private @Nullable URI create(String key, String title) {
    return teacher
        .post("/en/courses", "_once", key, "title", title, "timeZone", "UTC")
        .getResponseHeaders()
        .getLocation();
  }
}
