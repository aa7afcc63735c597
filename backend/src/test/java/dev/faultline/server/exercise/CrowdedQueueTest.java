package dev.faultline.server.exercise;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.TestServer.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.tidy.Tree;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// What learners and operators get from a queue that is full or does not move. Each test starts
/// with grading stopped.
@Tag("integration")
class CrowdedQueueTest {

  private static final String EXERCISE = "paxos/acceptor";
  private static final ScriptedGrader GRADER = ScriptedGrader.immediate();

  @AutoClose private static TestServer server;

  @BeforeAll
  static void start(@TempDir Path data) {
    GRADER.setOutage(Optional.of("Runners cannot start"));
    server =
        TestServer.configured(
            data, GRADER, Map.of("FAULTLINE_QUEUE_LIMIT", 3, "FAULTLINE_ADDRESS_QUEUE_LIMIT", 2));
  }

  @AfterEach
  void stopGrading() {
    GRADER.setOutage(Optional.of("Runners cannot start"));
    server.context().getBean(JdbcClient.class).sql("delete from grading_job").update();
  }

  @Test
  void gradedSubmitIsStoredAlthoughGuestsAndMembersFillTheQueue() {
    fillWithGuests();
    for (int i = 0; i < 3; i++) {
      submit(member(), "run", "192.0.2.1");
    }
    Browser learner = member();
    assertThat(submit(learner, "run", "192.0.2.1").getStatus().value()).isEqualTo(503);

    EntityExchangeResult<String> graded = submit(learner, "submit", "192.0.2.1");

    assertThat(graded.getStatus().value()).isEqualTo(202);
    assertThat(learner.body(location(graded))).contains("\"place\":1,", "\"createdAt\"");
  }

  @Test
  void gradedSubmitsStayWithinTheLearnersOwnLimit() {
    Browser learner = member();
    learner.submitForId("paxos/node", "class Practice {}");

    assertThat(
            IntStream.range(0, 6)
                .map(_ -> submit(learner, "submit", "192.0.2.1").getStatus().value()))
        .containsExactly(202, 202, 202, 202, 202, 429);
  }

  @Test
  void membersRunGoesBeforeAFullQueueOfGuests() {
    fillWithGuests();

    assertThat(submit(member(), "run", "192.0.2.1").getResponseBody()).contains("\"place\":1,");
  }

  @Test
  void freshCookiesDoNotEscapeTheLimitOfTheirAddress() {
    Browser first = server.browser();
    submit(first, "run", "2001:db8::1");
    submit(server.browser(), "run", "2001:db8::2");

    EntityExchangeResult<String> refused = submit(server.browser(), "run", "2001:db8::3");

    assertThat(refused.getStatus().value()).isEqualTo(429);
    assertThat(refused.getResponseBody()).contains("2 submissions from your network");
    assertThat(submit(first, "run", "2001:db8::1").getStatus().value())
        .as("a replacement")
        .isEqualTo(202);
    assertThat(submit(server.browser(), "run", "192.0.2.2").getStatus().value()).isEqualTo(202);
    assertThat(metrics())
        .contains("faultline_submissions_refused_total{reason=\"address-busy\"} 1.0")
        .containsPattern("faultline_http_responses_total.status=.4xx.. [1-9]");
  }

  /// A client that is never held gets over a hundred responses in that second.
  @Test
  void repeatedStatusRequestIsHeldUntilTheStatusChanges() {
    Browser learner = server.browser();
    String status = location(submit(learner, "run", "192.0.2.1"));
    AtomicInteger responses = new AtomicInteger();
    CompletableFuture<Void> polling =
        CompletableFuture.runAsync(
            () -> {
              while (!learner.body(status).contains("\"state\":\"done\"")) {
                responses.incrementAndGet();
              }
            },
            Thread.ofPlatform().daemon()::start);

    try {
      await(() -> responses.get() > 0);
      assertThat(polling).failsWithin(Duration.ofSeconds(1));
    } finally {
      GRADER.setOutage(Optional.empty());
    }

    assertThat(polling).succeedsWithin(TestServer.TIMEOUT);
    assertThat(responses).hasValueLessThan(15);
  }

  @Test
  void learnerAndOperatorAreToldThatNoWorkerIsLive() {
    Browser learner = server.browser();
    Browser administrator =
        TestAccounts.signedIn(server, "Root", AccountRole.ADMINISTRATOR).browser();
    await(() -> administrator.body("/en/admin/queue").contains("No worker is live"));
    UUID id = learner.submitForId(EXERCISE, "class A {}");

    assertThat(learner.body("/en/submissions/" + id))
        .has(mainText("Your work is saved", "Grading is delayed"))
        .has(noText("Next in the queue"));
    assertThat(learner.body("/api/submissions/" + id)).contains("\"delayed\":true");
    await(() -> metrics().contains("faultline_workers_live 0.0"));

    GRADER.setOutage(Optional.empty());

    assertThat(learner.body("/en/submissions/" + id + "/events"))
        .has(elements("[data-kind=passed]"));
    await(() -> metrics().contains("faultline_workers_live 1.0"));
    assertThat(administrator.body("/en/admin/queue"))
        .has(mainText("2 slots"))
        .has(noText("No worker is live", "??"));
  }

  @Test
  void failedSaveIsCounted() {
    JdbcClient jdbc = server.context().getBean(JdbcClient.class);
    jdbc.sql("alter table grading_job add constraint broken check (turn < 0)").update();

    int status = submit(server.browser(), "run", "192.0.2.1").getStatus().value();
    jdbc.sql("alter table grading_job drop constraint broken").update();

    assertThat(status).isEqualTo(500);
    assertThat(metrics())
        .contains("faultline_saves_failed_total{kind=\"submission\"} 1.0")
        .containsPattern("faultline_http_responses_total.status=.5xx.. [1-9]");
  }

  @Test
  void everyMetricOfTheAlertRulesIsPublished() throws IOException {
    String rules = Files.readString(Tree.root().resolve("docker/alerts.yaml"));

    assertThat(metrics())
        .contains(
            Pattern.compile("faultline_\\w+")
                .matcher(rules)
                .results()
                .map(it -> "# TYPE " + it.group() + " ")
                .toList());
  }

  private static void fillWithGuests() {
    assertThat(
            Stream.of(1, 1, 2, 3)
                .map(host ->
                    submit(server.browser(), "submit", "192.0.2." + host).getStatus().value()))
        .containsExactly(202, 202, 202, 503);
  }

  private static Browser member() {
    return TestCourse.create(server).learner().browser();
  }

  /// @param address the client's, as a proxy reports it
  private static EntityExchangeResult<String> submit(Browser browser, String mode, String address) {
    browser.get("/api/lessons");
    return browser.send(
        browser
            .to("POST", "/api/exercises/" + EXERCISE + "/submissions")
            .header("X-XSRF-TOKEN", browser.csrf())
            .header("X-Forwarded-For", address)
            .header("Accept-Language", "en")
            .bodyValue(Map.of("source", "class A {}", "mode", mode)));
  }

  private static String location(EntityExchangeResult<String> accepted) {
    return String.valueOf(accepted.getResponseHeaders().getLocation());
  }

  private static String metrics() {
    return server.context().getBean(PrometheusMeterRegistry.class).scrape();
  }
}
