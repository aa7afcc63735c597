package dev.faultline.server.lesson;

import static dev.faultline.server.fixture.Html.elementsInOrder;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Following a route, as a browser without script does.
@Tag("slow")
class RoutePagesTest {

  private static final String ROUTE = "/en/routes/interview";

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final Browser browser = server.browser();

  @Test
  void newVisitorSeesTheTopicsInOrderAndTheBackground() {
    assertThat(browser.body(ROUTE))
        .has(
            elementsInOrder(
                ":containsOwn(Start:)",
                ":matchesOwn(^Cache consistency$)",
                ":containsOwn(Background)",
                "[href='/en/lessons/eviction']",
                ":matchesOwn(^Locks$)",
                ":matchesOwn(^Idempotency$)",
                ":matchesOwn(^Message queues$)",
                ":matchesOwn(^Distributed transactions$)",
                ":matchesOwn(^Sharding$)",
                ":matchesOwn(^Circuit breakers and rate limits$)",
                ":matchesOwn(^Raft$)"))
        .has(noText("You are here", "??"));
    assertThat(browser.body("/zh/routes/security")).has(mainText("安全的登录")).has(noText("??", "可先补"));
    assertThat(browser.cookie("visitor")).isEmpty();
  }

  @Test
  void nextStaysOnTheRouteUntilTheReaderLeavesIt() {
    String plain = browser.body("/en/lessons/monolith");

    browser.get("/en/lessons/monolith?route=services");

    var page = browser.get("/en/lessons/monolith");
    assertThat(page.getResponseBody())
        .has(mainText("lesson 2 of 11"))
        .has(links("/en/lessons/microservices?route=services"))
        .has(noText("Next lesson: SOA"));
    assertThat(page.getResponseHeaders().getCacheControl()).contains("private");
    assertThat(browser.body("/zh/lessons/monolith")).has(mainText("第 2 课，共 11 课"));
    assertThat(browser.body("/en/lessons/observability")).has(mainText("End of the route"));
    assertThat(browser.body("/en/lessons/soa")).has(noText("Leave the route"));
    assertThat(server.browser().body("/en/lessons/monolith")).isEqualTo(plain);

    browser.get("/en/lessons/monolith?route=");

    assertThat(browser.body("/en/lessons/monolith"))
        .isEqualTo(plain)
        .has(mainText("Next lesson: SOA"));
  }

  @Test
  void placeIsTheLessonThatWasLastOpenedOnTheRoute() {
    browser.get("/en/lessons/hello-fault?route=interview");
    browser.post("/en/quizzes/hello-fault/duplicate-request", "answer", "2");
    browser.get("/en/lessons/saga");

    assertThat(browser.body(ROUTE))
        .has(
            elementsInOrder(
                ":containsOwn(Continue: Hello, fault)",
                "[aria-current=step]",
                ":matchesOwn(^Hello, fault$)",
                ":containsOwn(You are here)",
                ":containsOwn(1 of)",
                ":matchesOwn(^Message queues$)"));
  }

  @Test
  void unknownRouteIsRefusedAndADamagedCookieIgnored() {
    var refused = browser.get("/en/lessons/saga?route=nowhere");

    assertThat(refused.getStatus().value()).isEqualTo(400);
    assertThat(refused.getResponseBody()).has(mainText("nowhere", "interview"));
    assertThat(browser.get("/en/routes/nowhere").getStatus().value()).isEqualTo(404);
    assertThat(browser.with("route", "interview").body(ROUTE)).has(mainText("Start: "));
    assertThat(browser.with("route", "interview/gone").body(ROUTE)).has(mainText("Start: "));
  }
}
