package dev.faultline.server.lesson;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noText;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Language;
import dev.faultline.content.model.Lesson;
import dev.faultline.content.model.Quiz;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.FailingRun;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.tidy.Shipped;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.MediaType;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// Checking and saving the answers to quizzes, as a browser without script does it.
@Tag("slow")
class QuizPagesTest {

  /// Its second option is correct.
  private static final String SINGLE = "hello-fault/duplicate-request";

  /// Its first and third options are correct.
  private static final String MULTIPLE = "hello-fault/idempotency-key";

  private static TestServer server;
  private Browser browser;

  @BeforeAll
  static void start() {
    server = SharedServers.scripted(ScriptedGrader.immediate(FailingRun::verdictOn));
  }

  @BeforeEach
  void createBrowser() {
    browser = server.browser();
  }

  @Test
  void lessonRevealsNeitherExplanationsNorPredictedRuns() {
    assertThat(browser.body("/en/lessons/hello-fault"))
        .has(mainText("Send the stored reply again."))
        .doesNotContain("the customer pays once")
        .has(noElement(".quiz-why", "#figure-silence"));
  }

  @ParameterizedTest
  @CsvSource({
    SINGLE + "?answer=2, correct, 4",
    SINGLE + "?answer=1, wrong, 1",
    SINGLE + "?answer=1&answer=2, wrong, 2",
    SINGLE + ", incomplete, 0",
    MULTIPLE + "?answer=3&answer=1, correct, 4",
    MULTIPLE + "?answer=1, partial, 1",
    MULTIPLE + "?answer=1&answer=2&answer=3, wrong, 3",
    "saga/log-order?answer=1&answer=1&answer=2&answer=3&answer=4&answer=0, incomplete, 0",
    "saga/log-order?answer=1&answer=2&answer=3&answer=4&answer=5&answer=6, wrong, 6"
  })
  void onlyACorrectAnswerExplainsTheUnselectedOptions(String query, String result, int marked) {
    String page = browser.body("/en/quizzes/" + query);

    assertThat(page).has(elements("[data-result='" + result + "']"));
    assertThat(page.split("class=\"quiz-why\"", -1)).hasSize(marked + 1);
    assertThat(page.contains("Save to my progress")).isEqualTo(result.equals("correct"));
    assertThat(page.contains("Add to my review")).isEqualTo(result.matches("wrong|partial"));
  }

  @Test
  @Tag("integration")
  void everyShippedQuizAcceptsItsSolutionInBothLanguages() {
    for (Lesson lesson : Shipped.catalogue().lessons()) {
      for (Language language : Language.values()) {
        for (Quiz quiz : lesson.text(language).quizzes()) {
          String query =
              quiz.solution().stream().map(n -> "answer=" + n).collect(Collectors.joining("&"));

          String page = browser.body("/" + language.code() + "/quizzes/" + quiz.id() + "?" + query);

          assertThat(page).as(quiz.id()).has(elements("[data-result=correct]")).has(noText("??"));
          assertThat(page.contains("<figure")).as(quiz.id()).isEqualTo(quiz.run().isPresent());
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    SINGLE + "?answer=5, 400",
    SINGLE + "?answer=0, 400",
    SINGLE + "?answer=two, 400",
    "hello-fault/nothing, 404",
    "nothing/duplicate-request, 404"
  })
  void unknownQuizOrOptionIsRefused(String query, int status) {
    assertThat(browser.get("/en/quizzes/" + query).getStatus().value()).isEqualTo(status);
  }

  @Test
  void savedAnswerCountsOnceAndOnlyForItsVisitor() {
    post(browser, "/zh/quizzes/" + SINGLE, "answer=2");

    EntityExchangeResult<String> again = post(browser, "/en/quizzes/" + SINGLE, "answer=2");

    assertThat(again.getResponseHeaders().getLocation())
        .hasToString("/en/lessons/hello-fault#page-quiz-duplicate-request");
    assertThat(progress(browser)).contains(SINGLE, "\"id\":\"hello-fault\",\"done\":1,\"of\":6");
    assertThat(browser.body("/en/mine")).has(mainText("quizzes: 1 of 3")).has(links("mine.zip"));
    assertThat(progress(server.browser())).doesNotContain(SINGLE);
  }

  @Test
  void wrongOrMerelyCheckedAnswerIsNotSaved() {
    browser.get("/en/quizzes/" + SINGLE + "?answer=2");

    EntityExchangeResult<String> wrong = post(browser, "/en/quizzes/" + SINGLE, "answer=1");

    assertThat(wrong.getStatus().value()).isEqualTo(422);
    assertThat(progress(browser)).doesNotContain(SINGLE);
  }

  @Test
  void linkingDevicesMergesTheirQuizzes() {
    Browser phone = server.browser();
    post(browser, "/en/quizzes/" + SINGLE, "answer=2");
    post(phone, "/en/quizzes/" + SINGLE, "answer=2");
    post(phone, "/en/quizzes/" + MULTIPLE, "answer=1&answer=3");
    String shown = Objects.requireNonNull(post(browser, "/en/mine/code", "").getResponseBody());
    Matcher code = Pattern.compile("<output>([A-Z2-9-]+)</output>").matcher(shown);
    assertThat(code.find()).isTrue();
    String question = phone.body("/en/mine/device?code=" + code.group(1));

    post(phone, "/en/mine/device", "code=" + code.group(1));

    assertThat(question).has(mainText("one exercise or quiz", "2 exercises and quizzes"));
    assertThat(progress(browser)).contains(SINGLE, MULTIPLE).isEqualTo(progress(phone));
  }

  @Test
  void exportListsSolvedQuizzes() throws IOException {
    post(browser, "/en/quizzes/" + SINGLE, "answer=2");

    byte[] zip =
        browser
            .to("GET", "/api/mine.zip")
            .exchange()
            .expectBody(byte[].class)
            .returnResult()
            .getResponseBody();

    assertThat(entry(Objects.requireNonNull(zip), "quizzes.csv")).contains(SINGLE);
  }

  @Test
  void deletionRemovesSolvedQuizzes() {
    post(browser, "/en/quizzes/" + SINGLE, "answer=2");
    Browser sameVisitor = server.browser().with("visitor", browser.cookie("visitor"));
    assertThat(progress(sameVisitor)).contains(SINGLE);

    post(browser, "/en/mine/deletion", "sure=yes");

    assertThat(progress(sameVisitor)).doesNotContain(SINGLE);
  }

  @Test
  void completedExperimentAppearsInMyWorkButSolvesNoQuiz() {
    assertThat(post(browser, "/en/experiments/eviction/lru-victim", "").getStatus().value())
        .isEqualTo(204);
    assertThat(post(browser, "/en/experiments/" + SINGLE, "").getStatus().value()).isEqualTo(404);

    assertThat(progress(browser)).contains("eviction/experiment.lru-victim", "\"quizzes\":[]");
    assertThat(browser.body("/en/mine"))
        .has(
            elements(
                "li:has(> [href*='eviction#page-experiments']):matches(correct predictions: 1 of \\d)"));
  }

  /// Empty for a visitor without any records.
  private static String progress(Browser client) {
    EntityExchangeResult<String> response = client.get("/api/progress?lang=en");
    assertThat(response.getStatus().value()).isIn(200, 204);
    return Objects.requireNonNullElse(response.getResponseBody(), "");
  }

  private static EntityExchangeResult<String> post(Browser client, String path, String fields) {
    client.get("/en/quizzes/" + SINGLE);
    return client.send(
        client
            .to("POST", path)
            .contentType(MediaType.APPLICATION_FORM_URLENCODED)
            .bodyValue("_csrf=" + client.csrf() + "&" + fields));
  }

  private static String entry(byte[] zip, String name) throws IOException {
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (entry.getName().endsWith(name)) {
          return new String(in.readAllBytes(), UTF_8);
        }
      }
    }
    throw new AssertionError("the export has no " + name);
  }
}
