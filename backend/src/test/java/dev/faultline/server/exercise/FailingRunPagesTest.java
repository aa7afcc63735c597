package dev.faultline.server.exercise;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noLink;
import static dev.faultline.server.fixture.Html.oneElement;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.learning.failingrun.ExportedRun;
import dev.faultline.learning.failingrun.FailingRunTable;
import dev.faultline.learning.failingrun.StoredFailingRun;
import dev.faultline.server.fixture.FailingRun;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.sim.Sentence;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

@Tag("slow")
class FailingRunPagesTest {

  private static TestServer server;
  private static FailingRunTable runs;

  @BeforeAll
  static void start() {
    server = SharedServers.scripted();
    runs = server.context().getBean(FailingRunTable.class);
  }

  @Test
  void runIsShownToEverybodyInBothLanguages() {
    String hash = runs.store(FailingRun.run());

    assertThat(page("en", hash).getResponseBody())
        .has(
            mainText(
                "Acceptor 0 promised ballot 1.2 after it had promised or accepted the higher ballot 2.1.",
                "1.234 ms"));
    assertThat(page("zh", hash).getResponseBody()).has(mainText("接受者 0 已经承诺或接受了更高的编号 2.1"));
  }

  /// The button that copies the link sends such a request.
  @Test
  void requestedRunIsExemptFromPurging() {
    String hash = runs.store(FailingRun.ofRetries(7));
    JdbcClient jdbc = server.context().getBean(JdbcClient.class);
    String isExemptSql = "select given_away from packed_run where hash = '" + hash + "'";
    assertThat(jdbc.sql(isExemptSql).query(Boolean.class).single()).isFalse();

    server.client().head().uri("/en/runs/" + hash).exchange().expectStatus().isOk();

    assertThat(jdbc.sql(isExemptSql).query(Boolean.class).single()).isTrue();
  }

  @Test
  void purgedRunReturns410() {
    String hash = runs.store(FailingRun.ofRetries(8));
    server
        .context()
        .getBean(JdbcClient.class)
        .sql("update packed_run set packed = null where hash = :hash")
        .param("hash", hash)
        .update();

    EntityExchangeResult<String> response = server.browser().get("/en/runs/" + hash);

    assertThat(response.getStatus().value()).isEqualTo(410);
    assertThat(response.getResponseBody())
        .has(mainText("no longer stored", "Submit the code again"));
  }

  @Test
  void violatingStepIsHighlighted() {
    String hash = runs.store(FailingRun.run());

    assertThat(page("en", hash).getResponseBody())
        .has(elements(".moment.deliver.broken.now[data-event=2]"))
        .has(elements(".ring"));
  }

  @Test
  void urlSelectsEventAndLanguageSwitchKeepsIt() {
    String hash = runs.store(FailingRun.run());

    String page = String.valueOf(page("en", hash + "?at=1").getResponseBody());

    assertThat(page)
        .has(elements(".moment.send.now[data-event=1]"))
        .has(elements("[href='/zh/runs/" + hash + "?at=1']"))
        .has(elements(".step-back[href='/en/runs/" + hash + "?at=0#run-now']"))
        .has(elements(".step-on[href='/en/runs/" + hash + "?at=2#run-now']"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "?at=",
        "?at=-1",
        "?at=x",
        "?at=99999999",
        "?at=999999999999",
        "?at=1&at=2",
        "?all"
      })
  void invalidPositionSelectsAValidEvent(String query) {
    String hash = runs.store(FailingRun.run());

    EntityExchangeResult<String> page = page("en", hash + query);

    assertThat(page.getStatus().value()).isEqualTo(200);
    assertThat(page.getResponseBody()).has(oneElement("[aria-current=step]"));
  }

  @Test
  void longRunIsCollapsedByDefault() {
    String hash = runs.store(FailingRun.ofRetries(300));

    assertThat(page("en", hash).getResponseBody()).has(elements(".fold")).has(links("&all=true#"));
    assertThat(page("en", hash + "?at=9&all=true").getResponseBody())
        .has(noElement(".fold"))
        .has(noLink("&all=true#"));
  }

  @Test
  void sameRunIsStoredOnce() {
    assertThat(runs.store(FailingRun.run())).isEqualTo(runs.store(FailingRun.run()));
  }

  @Test
  void showsOtherEngineVersion() {
    String old =
        FailingRun.run().json().replaceFirst("\"engineVersion\":\\d+", "\"engineVersion\":99");
    String hash = runs.store(new StoredFailingRun(old, 2, FailingRun.run().message()));

    assertThat(page("en", hash).getResponseBody()).has(mainText("version 99"));
  }

  @Test
  void unsupportedFormatIsExplained() {
    String later = FailingRun.run().json().replace("\"format\":1", "\"format\":9");
    EntityExchangeResult<String> page =
        page("en", runs.store(new StoredFailingRun(later, 2, FailingRun.run().message())));

    assertThat(page.getStatus().value()).isEqualTo(410);
    assertThat(page.getResponseBody()).has(mainText("format 9", "Submit the code again"));
  }

  @Test
  void corruptRunIsExplained() {
    EntityExchangeResult<String> page =
        page("zh", runs.store(new StoredFailingRun("{\"format\":1}", 2, Sentence.of("x"))));

    assertThat(page.getStatus().value()).isEqualTo(410);
    assertThat(page.getResponseBody()).has(mainText("保存的这次运行读不出来"));
  }

  @Test
  void exportIncludesTheViolation() {
    String hash = runs.store(FailingRun.run());
    assertThat(page("en", hash).getResponseBody())
        .has(elements("[href='/en/runs/" + hash + "/run.json']"));

    EntityExchangeResult<String> file = server.browser().get("/en/runs/" + hash + "/run.json");

    assertThat(file.getResponseHeaders().getContentDisposition().getFilename())
        .isEqualTo(hash + ".json");
    assertThat(ExportedRun.read(String.valueOf(file.getResponseBody())))
        .isEqualTo(
            new ExportedRun.ReadResult.Parsed(
                ExportedRun.of(FailingRun.run(), FailingRun.trace())));
  }

  @Test
  void exportOfUnknownRunReturns404() {
    for (String hash : List.of("0".repeat(32), "x")) {
      assertThat(server.browser().get("/en/runs/" + hash + "/run.json").getStatus().value())
          .isEqualTo(404);
    }
  }

  private static EntityExchangeResult<String> page(String language, String hash) {
    return server.browser().get("/" + language + "/runs/" + hash);
  }
}
