package dev.faultline.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Answers on a connection that cuts, delays and repeats requests, and on a shared computer.
@Tag("integration")
@ExtendWith(InBrowser.class)
class QueuedAnswersTest {
  private static final int ROUNDS = 8;

  private final TestServer server = SharedServers.real();
  private final TestTerm term = TestTerm.create(server);

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void everyAnswerThatThePageCallsSavedIsStoredOnce(int seed, Visitor learner) {
    String exam = term.assign("QUIZ:" + TestTerm.QUIZ, "assessed", "true");
    Page page = learner.signedIn(server, term.course().learner().account()).page();
    SplittableRandom random = new SplittableRandom(seed);
    SplittableRandom faults = random.split();
    List<Request> delayed = new ArrayList<>();
    page.route("**/quizzes/**", route -> misbehave(route, faults, delayed));
    learner.open("/en/quizzes/" + TestTerm.QUIZ);

    for (int round = 1; round <= ROUNDS; round++) {
      page.locator("input[name=answer][value='" + (1 + round % 2) + "']").check();
      page.getByText("Submit answer").click();
      if (random.nextInt(3) == 0) {
        page.reload();
      }
      page.waitForCondition(() -> outbox(page).isEmpty());
      List.copyOf(delayed).forEach(it -> page.request().fetch(it));

      Assertions.assertThat(term.record(exam).items().getFirst().assessed())
          .as("seed %d", seed)
          .hasSize(round);
      page.reload();
      assertThat(page.locator(".quiz [role=status]")).hasText("Your answer is recorded.");
    }
    Assertions.assertThat(learner.takeErrors()).noneMatch(it -> it.startsWith("exception"));
  }

  @Test
  void guestsOfflineAnswersAllReachOneVisitor(Visitor guest) {
    Page page = guest.page();
    guest.open("/en/lessons/hello-fault");
    page.context().clearCookies();
    page.route("**/*", route -> route.fulfill(new Route.FulfillOptions().setStatus(502)));
    for (Locator quiz : page.locator(".quiz:has(input[type=radio])").all()) {
      quiz.locator("input[type=radio][value='2']").check();
      quiz.locator(".quiz-check button").click();
      assertThat(quiz).containsText("will be sent when the connection returns");
    }
    int queued = outbox(page).split("\"slot\"", -1).length - 1;

    page.navigate("about:blank");
    page.unroute("**/*");
    page.route("**/quizzes/**", Route::abort);
    guest.open("/en/mine");
    List<Page> reloads = new ArrayList<>();
    page.onLoad(reloads::add);
    page.unroute("**/quizzes/**");
    page.waitForCondition(() -> !reloads.isEmpty());

    Assertions.assertThat(quizzesIn(page)).isEqualTo(queued).isGreaterThan(1);
    Assertions.assertThat(guest.takeErrors()).noneMatch(it -> it.startsWith("exception"));
  }

  @Test
  void optionThatIsTickedWhenTheTimeEndsCounts(Visitor learner) {
    String exam = term.assign("QUIZ:" + TestTerm.QUIZ, "assessed", "true", "limitMinutes", "5");
    term.start(exam);
    Page page = learner.signedIn(server, term.course().learner().account()).page();
    learner.open("/en/quizzes/" + TestTerm.QUIZ);
    page.locator("input[name=answer][value='2']").check();
    assertThat(page.locator(".session")).containsText("Time left");

    server
        .context()
        .getBean(JdbcClient.class)
        .sql("update assignment_timer set started_at = ? where member = ?")
        .params(
            OffsetDateTime.now(server.clock()).minusMinutes(5).minusSeconds(1),
            term.course().member().id())
        .update();
    page.evaluate("dispatchEvent(new Event('focus'))");

    assertThat(page.locator(".quiz [role=status]")).hasText("Your answer is recorded.");
    Assertions.assertThat(term.record(exam).hasWork()).isTrue();
  }

  @Test
  void nobodyIsOfferedWhatAnotherHasLeft(Visitor browser) {
    AcceptorPanel guests = AcceptorPanel.open(browser, "en");
    guests.type("// guest");
    assertThat(guests.find(".draft-state")).hasText("Saved");
    AcceptorPanel hers =
        AcceptorPanel.open(browser.signedIn(server, term.course().learner().account()), "en");
    hers.type("// Lea");
    assertThat(hers.find(".draft-state")).hasText("Saved");
    Assertions.assertThat(hers.source()).doesNotContain("// guest");
    hers.find(".menu-open").click();
    hers.find(".restore").click();
    browser.page().waitForCondition(() -> outbox(browser.page()).isEmpty());

    AcceptorPanel his =
        AcceptorPanel.open(browser.signedIn(server, term.course().instructor().account()), "en");
    his.find(".menu-open").click();

    assertThat(his.find(".undo")).isVisible();
    assertThat(his.find(".mine")).isHidden();
    Assertions.assertThat(browser.takeErrors()).noneMatch(it -> it.startsWith("exception"));
  }

  /// Loses a POST on its way there or back, answers it with a proxy's error, delivers it twice, or
  /// adds it to those that arrive after later answers.
  private static void misbehave(Route route, SplittableRandom random, List<Request> delayed) {
    int fault = route.request().method().equals("POST") ? random.nextInt(7) : 6;
    switch (fault) {
      case 0 -> route.abort();
      case 1 -> route.fulfill(new Route.FulfillOptions().setStatus(502));
      case 2 -> {
        route.fetch();
        route.abort();
      }
      case 3 -> {
        route.fetch();
        route.resume();
      }
      case 4 -> {
        delayed.add(route.request());
        route.abort();
      }
      default -> route.resume();
    }
  }

  private static String outbox(Page page) {
    return String.valueOf(
        page.evaluate(
            "Object.keys(localStorage).filter(it => it.endsWith('outbox')).map(it => localStorage[it]).join('')"));
  }

  /// How many quizzes the server has an answer to, right or wrong.
  private static int quizzesIn(Page page) {
    JsonNode progress =
        JsonMapper.shared()
            .readTree(page.request().get(page.url().replace("/en/mine", "/api/progress")).text());
    return progress.path("quizzes").size() + progress.path("unsolved").size();
  }
}
