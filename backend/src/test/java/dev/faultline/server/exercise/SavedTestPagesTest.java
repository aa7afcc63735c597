package dev.faultline.server.exercise;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.account.userdata.UserRecordsService;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.tidy.Shipped;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// Playing with a draft, and a learner's own tests.
@Tag("integration")
class SavedTestPagesTest {

  private static final String SERVER = "durable-server/database";
  private static final String REPLICAS = "replicated-store/database";
  private static final String FIRST = "/en/exercises/" + SERVER;
  private static final String CORRECT = Shipped.strategy(SERVER, "Reference");
  private static final String SYNC = "context.disk().sync();";

  private final Browser learner = SharedServers.real().browser();

  @BeforeEach
  void getCsrfToken() {
    learner.get("/api/lessons");
  }

  @Test
  void draftThatCannotRunSaysWhy() {
    assertThat(
            learner.body(
                location(learner.post(FIRST + "/play", "source", CORRECT.replace(SYNC, "zzz();")))))
        .has(mainText("MyDatabase.java", "cannot find symbol"));
    assertThat(
            learner.body(
                play(
                    CORRECT.replace(
                        SYNC,
                        "throw new IllegalStateException(\"oops\"); } if (call == null) { Command command = null;"))))
        .has(mainText("IllegalStateException", "shows the lines that ran"));
  }

  @Test
  void testFailsUntilItsFixAndThenPassesInTheNextMilestone() {
    String buggy = Shipped.strategy(SERVER, "IgnoresRetries");
    String panel = play(buggy);
    // The second message is the first reply.
    String reply = find("(?s)value=\"drop\\.\\d+.*?value=\"drop\\.(\\d+)", learner.body(panel));
    assertThat(
            save(
                learner,
                location(learner.get(panel + "/do?at=" + reply + "&act=drop." + reply)),
                "<Lost> reply"))
        .isEqualTo(204);

    String failed = run(SERVER, buggy);
    assertThat(failed).has(mainText("0 of 1 passed", "Failed")).contains("&lt;Lost&gt; reply");
    assertThat(
            learner.body(
                location(learner.get(find("href=\"(.*?)\"", failed).replace("&amp;", "&")))))
        .contains("explore-says")
        .doesNotContain("could not be");
    assertThat(run(SERVER, buggy.replace(SYNC, SYNC + SYNC)))
        .as("other event numbers")
        .has(mainText("Failed"));
    assertThat(run(SERVER, CORRECT)).has(mainText("1 of 1 passed"));
    assertThat(run(SERVER, CORRECT.replace("context.reply(call, result)", "{}")))
        .has(mainText("0 of 1 passed", "No longer fits", "Reply"));
    assertThat(run(REPLICAS, Shipped.strategy(REPLICAS, "Reference")))
        .has(mainText("1 of 1 passed", "earlier milestone"));
    assertThat(learner.get(FIRST + "/latest").getStatus().value())
        .as("no submission")
        .isEqualTo(204);
  }

  @Test
  void testsAndPlayedCodeBelongToTheirOwner() {
    Browser other = SharedServers.real().browser();
    other.get("/api/lessons");
    other.post(FIRST + "/play", "source", CORRECT);
    String panel = play(CORRECT);

    assertThat(
            List.of(
                save(other, panel, "calm"),
                save(learner, panel, " "),
                save(learner, panel, "calm"),
                save(learner, panel, "calm")))
        .containsExactly(404, 400, 204, 204);
    assertThat(other.post(codeOf(panel) + "/debug", "panel", token(panel)).getStatus().value())
        .isEqualTo(404);
    UUID test = UUID.fromString(find("data-test=\"(.*?)\"", learner.body(FIRST + "/tests")));
    other.post(FIRST + "/tests/deletion", "test", test.toString());
    assertThat(learner.body(FIRST + "/tests")).has(mainText("1 saved"));
    assertThat(learner.body("/api/mine.zip"))
        .contains("tests.csv", test + ".txt", "played-drafts/");

    var context = SharedServers.real().context();
    var owner =
        context
            .getBean(JdbcClient.class)
            .sql("select visitor from saved_test where id = ?")
            .param(test)
            .query(UUID.class);
    UUID account = UUID.randomUUID();
    context.getBean(UserRecordsService.class).move(owner.single(), account);
    assertThat(owner.list()).containsExactly(account);
    context.getBean(UserRecordsService.class).delete(account);
    assertThat(owner.list()).isEmpty();
    assertThat(other.get(panel).getStatus().value()).isEqualTo(404);
  }

  private String play(String source) {
    return location(learner.get(location(learner.post(FIRST + "/play", "source", source))));
  }

  private int save(Browser browser, String panel, String name) {
    return browser
        .post(codeOf(panel) + "/tests", "panel", token(panel), "name", name)
        .getStatus()
        .value();
  }

  private String run(String exercise, String source) {
    return String.valueOf(
        learner.post("/en/exercises/" + exercise + "/tests", "source", source).getResponseBody());
  }

  private String codeOf(String panel) {
    return find("(/en/submissions/[\\w-]+)/debug", learner.body(panel));
  }

  private static String token(String panel) {
    return find("/explore/([\\w-]+)", panel);
  }

  private static String location(EntityExchangeResult<String> response) {
    assertThat(response.getStatus().value()).as(response.getResponseBody()).isEqualTo(303);
    return String.valueOf(response.getResponseHeaders().getLocation());
  }

  private static String find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }
}
