package dev.faultline.server.account;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static dev.faultline.server.fixture.TokenClient.PAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.account.SecretTokens;
import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.learning.exercise.project.ProjectZip;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.server.fixture.TokenClient;
import dev.faultline.tidy.Shipped;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// What a personal token permits, and what revokes it.
@Tag("integration")
class PersonalTokenTest {

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestTerm term = TestTerm.create(server);
  private final Browser learner = term.learner();
  private final TokenClient client = TokenClient.create(server, learner);

  @Test
  void secretIsNeitherStoredNorListedNorExported() {
    client.submit(RIGHT);
    byte[] export =
        learner
            .to("GET", "/api/mine.zip")
            .exchange()
            .expectBody(byte[].class)
            .returnResult()
            .getResponseBody();

    assertThat(
            List.of(
                learner.body(PAGE),
                server
                    .context()
                    .getBean(JdbcClient.class)
                    .sql("select * from personal_token")
                    .query()
                    .listOfRows()
                    .toString(),
                new String(
                    Objects.requireNonNull(
                        ProjectZip.unzip(Objects.requireNonNull(export)).get("tokens.csv")),
                    StandardCharsets.UTF_8)))
        .allSatisfy(it -> assertThat(it).contains("Laptop").doesNotContain(client.secret()));
    assertThat(learner.body(PAGE)).has(mainText("Last used")).has(mainText("<b>Laptop"));
  }

  @Test
  void tokenReadsOnlyTheVerdictsOfItsOwnSubmissions() {
    String own = client.submit(RIGHT);
    UUID other = learner.submitForId(COFFEE, WRONG);

    assertThat(client.get(own).getResponseBody()).contains("Passed: 100 of 100");
    assertThat(client.get(own).getResponseHeaders().getCacheControl()).contains("no-store");
    assertThat(TokenClient.create(server, learner).get(own).getStatus().value()).isEqualTo(404);
    assertThat(
            List.of(
                own.replaceFirst("[0-9a-f-]{36}", other.toString()),
                own.replace("ide-", ""),
                "/api/mine.zip"))
        .allMatch(it -> client.get(it).getStatus().value() == 404);
    assertThat(client.get("/api/courses").getStatus().value()).isEqualTo(401);
    assertThat(client.get(PAGE).getResponseBody()).has(noText("Your tokens"));
    assertThat(client.http().cookie("visitor")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"revocation", "deletion", "administrator", "expiry"})
  void tokenEndsBy(String cause) {
    String id = SecretTokens.hash(client.secret());
    assertThat(term.teacher().post(PAGE + "/revocation", "id", id).getStatus().value())
        .isEqualTo(404);
    String verdict = client.submit(WRONG);

    switch (cause) {
      case "revocation" -> learner.post(PAGE + "/revocation", "id", id);
      case "deletion" -> learner.post("/en/mine/deletion", "sure", "yes");
      case "administrator" ->
          TestAccounts.signedIn(server, "Ada", AccountRole.ADMINISTRATOR)
              .browser()
              .post("/en/admin/accounts/" + term.course().learner().account().id() + "/sign-out");
      default -> server.clock().advanceMinutes(Duration.ofDays(180).toMinutes());
    }

    assertThat(client.status(COFFEE)).isEqualTo(401);
    assertThat(client.get(verdict).getResponseBody()).contains("expired or revoked");
  }

  @Test
  void anonymousTokenFollowsADeviceTransferButNotASignIn() {
    Browser laptop = server.browser();
    TokenClient anonymous = TokenClient.create(server, laptop);
    Browser phone = server.browser();
    term.submit(phone, COFFEE, WRONG);
    String code =
        String.valueOf(phone.post("/en/mine/code").getResponseBody())
            .replaceFirst("(?s).*\\?code=([\\w-]+).*", "$1");

    laptop.post("/en/mine/device", "code", code);
    assertThat(anonymous.verdict(RIGHT)).contains("belongs to no account");
    assertThat(phone.body("/en/exercises/" + COFFEE + "/latest")).has(mainText("100 of 100"));

    term.signIn(laptop);
    assertThat(anonymous.status(COFFEE)).isEqualTo(401);
    assertThat(client.status(COFFEE)).isEqualTo(202);
  }

  @Test
  void timerAndAttemptLimitApply() {
    String exam =
        term.assign(
            "EXERCISE:" + COFFEE, "assessed", "true", "limitMinutes", "20", "maxAttempts", "1");

    assertThat(client.verdict(RIGHT)).doesNotContain("Lab 1");
    learner.post(term.page() + "/assignments/" + exam + "/start");
    assertThat(client.verdict(RIGHT)).contains("This submission counts for “Lab 1”");
    assertThat(client.post(COFFEE, TestTerm.WRONG).getStatus().value()).isEqualTo(409);
    assertThat(term.grade(exam)).isEqualTo(100);
  }

  @Test
  void resultIsWithheldUntilTheDeadlineAndLaterWorkDoesNotCount() {
    String lab = term.assign("EXERCISE:" + COFFEE, "withholds", "on");
    String verdict = client.submit(WRONG);

    assertThat(client.get(verdict).getResponseBody())
        .contains("only the visible scenarios have run")
        .doesNotContain("of 100");
    term.waitMinutes(90);
    assertThat(client.get(verdict).getResponseBody()).contains("Failed: 0 of 100");
    assertThat(client.verdict(RIGHT)).contains("does not count");
    assertThat(term.grade(lab)).isZero();
  }

  @Test
  void queueLimitIsSharedWithTheBrowser() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.blocking();
    TestServer busy = SharedServers.scripted(grader);
    Browser owner = busy.browser();
    TokenClient token = TokenClient.create(busy, owner);
    for (int slot = 0; slot < TestServer.SLOTS; slot++) {
      busy.browser().submitForId(COFFEE, RIGHT);
      grader.awaitStarted();
    }
    Shipped.catalogue().exercises().stream()
        .limit(5)
        .forEach(it -> owner.submitForId(it.id(), RIGHT));

    assertThat(token.status("paxos/acceptor")).isEqualTo(429);
    grader.releaseAll();
  }

  @Test
  void namesAndTheNumberOfTokensAreLimited() {
    assertThat(learner.post(PAGE, "name", "x".repeat(101)).getResponseBody())
        .has(mainText("has 101 characters"));
    for (int count = 1; count < 10; count++) {
      TokenClient.create(server, learner);
    }
    assertThat(learner.post(PAGE, "name", "Spare").getResponseBody())
        .has(mainText("limit of 10 tokens"))
        .has(elements("[value=Spare]"));
  }
}
