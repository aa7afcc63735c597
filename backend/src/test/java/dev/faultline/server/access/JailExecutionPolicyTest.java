package dev.faultline.server.access;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.learning.submission.grading.JailExecutionPolicy;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TokenClient;
import dev.faultline.sql.H2IsolationLevel;
import dev.faultline.sql.SqlScript;
import dev.faultline.sql.SqlScriptPresets;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.MediaType;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// Tests who may run code while a jail layer is missing.
@Tag("slow")
@Tag("every-slice")
class JailExecutionPolicyTest {

  private static final String EXERCISE = "paxos/acceptor";
  private static final String API = "/api/exercises/" + EXERCISE + "/submissions";
  private static final String SOURCE = "class MyAcceptor {}";

  private static ScriptedGrader grader;
  private static TestServer server;

  @BeforeAll
  static void start() {
    grader = ScriptedGrader.immediate();
    server = SharedServers.scripted(grader);
  }

  @BeforeEach
  void enableAllJailLayers() {
    grader.restoreJail();
  }

  @Test
  void completeJailAcceptsAnyVisitor() throws Exception {
    assertThat(submit(server.browser())).isEqualTo(303);
    assertThat(policy().requiredToken(policy().jailStatus())).isEmpty();
  }

  @Test
  void incompleteJailRequiresToken() {
    grader.removeJailLayer("runner: seccomp (refused, errno 22)");
    Browser visitor = server.browser();

    EntityExchangeResult<String> page = visitor.submit(EXERCISE, SOURCE, "submit");
    EntityExchangeResult<String> api = post(visitor, "Bearer 0000");

    assertThat(page.getStatus().value()).isEqualTo(403);
    assertThat(page.getResponseBody())
        .has(mainText("only from the person who started it", "printed at startup"));
    assertThat(api.getStatus().value()).isEqualTo(403);
    assertThat(api.getResponseBody()).contains("only from the person who started it", "Bearer");
  }

  @Test
  void personalTokenDoesNotReplaceTheServersToken() throws InterruptedException {
    grader.removeJailLayer("outer landlock");
    TokenClient client = TokenClient.create(server, server.browser());

    assertThat(client.post(EXERCISE, SOURCE).getResponseBody()).contains("FAULTLINE_SERVER_TOKEN");
    client
        .http()
        .with("faultline-token", policy().requiredToken(policy().jailStatus()).orElseThrow());
    assertThat(client.status(EXERCISE)).isEqualTo(202);
  }

  @Test
  void slowStartIsNotReportedAsAnIncompleteJail() {
    grader.reportJailUnknown();

    EntityExchangeResult<String> page = server.browser().submit(EXERCISE, SOURCE, "submit");

    assertThat(page.getStatus().value()).isEqualTo(503);
    assertThat(page.getResponseHeaders().getFirst("Retry-After")).isNotNull();
    assertThat(page.getResponseBody()).has(mainText("has not started yet"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/submission%73", "/%73ubmissions", "/submissions"})
  void percentEncodedPathsNeedTheToken(String end) {
    grader.removeJailLayer("outer landlock");
    Browser visitor = server.browser();
    visitor.get("/api/lessons");

    EntityExchangeResult<String> response =
        post(visitor, "/api/exercises/" + EXERCISE + end, "Bearer 0000");

    assertThat(response.getStatus().value()).isEqualTo(403);
    assertThat(response.getResponseBody()).contains("only from the person who started it");
  }

  @Test
  void readingNeedsNoToken() {
    grader.removeJailLayer("outer landlock");

    assertThat(server.browser().get("/en/exercises/" + EXERCISE).getStatus().value())
        .isEqualTo(200);
  }

  @Test
  void panelsThatRerunASubmissionNeedTheToken() {
    Browser visitor = server.browser();
    UUID id = visitor.submitForId(EXERCISE, SOURCE);
    grader.removeJailLayer("outer landlock");

    assertThat(visitor.post("/en/submissions/" + id + "/debug").getStatus().value()).isEqualTo(403);
    assertThat(visitor.get("/en/submissions/" + id + "/scenarios/calm").getStatus().value())
        .isEqualTo(403);
    assertThat(visitor.get("/en/race?guest=" + id.toString().replace("-", "")).getStatus().value())
        .isEqualTo(403);
  }

  /// Custom SQL counts as untrusted code, but presets do not.
  @Test
  void customSqlNeedsTokenButPresetsDoNot() {
    grader.removeJailLayer("outer landlock");
    SqlScript script =
        SqlScriptPresets.named("empty", List.of(H2IsolationLevel.SNAPSHOT)).orElseThrow();
    Browser visitor = server.browser();

    assertThat(visitor.get("/en/sql?preset=deadlock").getStatus().value()).isEqualTo(200);
    assertThat(visitor.get("/en/sql?script=" + script.toLink()).getStatus().value()).isEqualTo(403);
    assertThat(visitor.post("/en/sql", "script", script.toLink()).getStatus().value())
        .isEqualTo(403);
  }

  @Test
  void wrongTokenIsRejected() {
    grader.removeJailLayer("outer landlock");
    Browser visitor = server.browser();

    visitor.get("/?token=" + "0".repeat(48));

    assertThat(visitor.cookie("faultline-token")).isEmpty();
    assertThat(submit(visitor)).isEqualTo(403);
  }

  @Test
  void tokenLinkAllowsSubmitting() throws Exception {
    grader.removeJailLayer("outer landlock");
    Browser holder = server.browser();

    EntityExchangeResult<String> redirect = holder.get("/?token=" + token());

    assertThat(redirect.getStatus().value()).isEqualTo(303);
    assertThat(redirect.getResponseHeaders().getLocation()).isEqualTo(URI.create("/"));
    assertThat(redirect.getResponseHeaders().getFirst("Set-Cookie"))
        .containsIgnoringCase("HttpOnly")
        .contains("SameSite=Strict");
    assertThat(submit(holder)).isEqualTo(303);
  }

  @Test
  void bearerTokenAllowsSubmitting() throws Exception {
    grader.removeJailLayer("outer landlock");
    Browser apiClient = server.browser();
    apiClient.get("/en/exercises/" + EXERCISE);

    assertThat(post(apiClient, "Bearer " + token()).getStatus().value()).isEqualTo(202);
  }

  @Test
  @Tag("integration")
  void weakerJailOptionAcceptsAnyVisitor(@TempDir Path otherFolder) {
    grader.removeJailLayer("outer landlock");

    try (TestServer trusting = TestServer.allowingWeakerJail(otherFolder, grader)) {
      assertThat(submit(trusting.browser())).isEqualTo(303);
    }
  }

  private static int submit(Browser browser) {
    return browser.submit(EXERCISE, SOURCE, "submit").getStatus().value();
  }

  private static EntityExchangeResult<String> post(Browser browser, String authorization) {
    return post(browser, API, authorization);
  }

  private static EntityExchangeResult<String> post(
      Browser browser, String address, String authorization) {
    return browser.send(
        browser
            .to("POST", address)
            .header("X-XSRF-TOKEN", browser.csrf())
            .header("Authorization", authorization)
            .contentType(MediaType.APPLICATION_JSON)
            .bodyValue("{\"source\": \"" + SOURCE + "\", \"mode\": \"submit\"}"));
  }

  private static JailExecutionPolicy policy() {
    return server.context().getBean(JailExecutionPolicy.class);
  }

  private static String token() throws InterruptedException {
    return policy().requiredToken(policy().jailStatus()).orElseThrow();
  }
}
