package dev.faultline.server.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Figures that are drawn from runs, in the pages of lessons, with the real grader.
@Tag("integration")
class FigurePagesTest {

  private static TestServer server;

  @BeforeAll
  static void start() {
    server = SharedServers.real();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/en/lessons/hello-fault | figure-twice   | latte #2          | Rule violated here",
        "/zh/lessons/hello-fault | figure-twice   | latte #2          | 在此违反规则",
        "/en/lessons/hello-fault | figure-once    | Reply 1 latte #1  | cups made",
        "/en/quizzes/hello-fault/three-failures?answer=1 | figure-silence | The reply is slow | Request 1 latte",
        "/en/lessons/paxos       | figure-ladder  | Chosen: 1.0 apple | Prepare 1.0",
        "/zh/lessons/paxos       | figure-ladder  | 选定：1.0 apple   | Prepare 1.0",
        "/en/lessons/paxos       | figure-broken  | Chosen: 1.1 pear  | Rule violated here",
        "/zh/lessons/paxos       | figure-broken  | 选定：1.1 pear    | 在此违反规则"
      })
  void figureShowsItsRun(String path, String id, String one, String other) {
    String figure = figure(path, id);

    assertThat(figure)
        .contains("<svg", "class=\"transcript\"", "<figcaption>", one, other)
        .doesNotContain("shot-missing", "step-on", "??");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/en/lessons/isolation-locks  | figure-lost          | write 120  | Rule violated",
        "/zh/lessons/isolation-locks  | figure-lost          | 写入 120   | 违反规则",
        "/en/lessons/saga             | figure-silence       | pay 30     | (lost)",
        "/zh/lessons/saga             | figure-refund        | 退款 30    | 余额",
        "/en/lessons/multi-paxos-raft | figure-two-histories | apply x=3  | partitioned"
      })
  void figureWithStepsShowsTheValuesOfItsRun(String path, String id, String one, String other) {
    assertThat(figure(path, id)).contains("story-steps", one, other).doesNotContain("??");
  }

  @Test
  void messageThatViolatesARuleIsNotDrawnInFlight() {
    assertThat(figure("/en/lessons/oauth2-grants", "figure-leak"))
        .contains("story-violates")
        .doesNotContain("IN_FLIGHT", "(in flight)");
  }

  @Test
  void longPathCanWrapAfterAnUnderscore() {
    assertThat(figure("/en/lessons/oauth2-grants", "figure-device"))
        .contains("/device_<wbr>authorization");
  }

  @Test
  void linkOpensPanelAtLastFigureEvent() {
    String figure = figure("/en/lessons/paxos", "figure-ladder");

    String panel = server.browser().body(link(figure));

    assertThat(panel).contains("data-at=\"39\"", "Proposer 0 decides apple");
  }

  @Test
  void linkOpensRunOfAuthorStrategy() {
    String figure = figure("/en/lessons/hello-fault", "figure-twice");

    String panel = server.browser().body(link(figure));

    assertThat(panel)
        .contains("executed request 1 of Phone 1 twice", "moment deliver broken now")
        .doesNotContain("class Forgetful", "whatever comes");
  }

  @Test
  void pagesDoNotExposeStrategySource() {
    for (String path : new String[] {"/en/lessons/hello-fault", "/en/lessons/paxos"}) {
      assertThat(server.browser().body(path))
          .doesNotContain("class Forgetful", "class SpeaksTooSoon");
    }
  }

  private static String link(String figure) {
    return Html.first(figure, "a.run-panel").attr("href");
  }

  /// The figure `id`, once its run has been computed.
  private static String figure(String path, String id) {
    TestServer.await(() -> !server.browser().body(path).contains("shot-missing"));
    return Html.first(server.browser().body(path), "figure#" + id).outerHtml();
  }
}
