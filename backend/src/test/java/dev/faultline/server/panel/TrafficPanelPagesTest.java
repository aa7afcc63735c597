package dev.faultline.server.panel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.flow.TrafficFlowPreset;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Puzzle;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.replay.ShareLinkToken;
import dev.faultline.tidy.Shipped;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// Traffic panels over HTTP: links, forms, learners' policies and puzzles.
@Tag("integration")
class TrafficPanelPagesTest {

  private static final String PANEL = "/en/flow?engine=traffic&preset=one-slow-server";

  /// Matches an unresolved message key.
  private static final String KEY =
      "\\?\\?|[>|\"](dial|policy|preset|trouble|station|badge|property)\\.[a-z]";

  private static TestServer server;
  private static CourseCatalogue catalogue;

  private Browser browser;

  @BeforeAll
  static void start() {
    server = SharedServers.real();
    catalogue = Shipped.catalogue();
  }

  @BeforeEach
  void createBrowser() {
    browser = server.browser();
  }

  static Stream<TrafficFlowPreset> presets() {
    return Stream.of("traffic", "cache")
        .flatMap(engine -> TrafficFlowPreset.of(TrafficFlowPreset.engine(engine).orElseThrow()));
  }

  @ParameterizedTest
  @MethodSource("presets")
  void presetShowsChartsAndLocalizedText(TrafficFlowPreset preset) {
    String page =
        browser.body(location("/zh/explore/" + preset.engineName() + "/" + preset.name()));

    assertThat(page)
        .contains("flow-box", "curve-p99", "个请求：成功", "flow.js")
        .doesNotContain("style=", "NaN")
        .doesNotContainPattern(KEY);
  }

  @Test
  void summaryCountsDatabaseLoads() {
    assertThat(browser.body("/en/flow?engine=cache&preset=loading-hot"))
        .contains("reached “database”: 1,107.", "reached “database”: 1.");
  }

  @Test
  void violationCallsAKeyWhatTheScenarioCallsIt() {
    assertThat(browser.body("/zh/flow?engine=cache&preset=loading-dies"))
        .contains("对热点键 1 的请求")
        .doesNotContainPattern("\\bk\\d{5,}");
  }

  @Test
  void nodeRoleUsesTheSimulationPanel() {
    assertThat(browser.body(location("/en/explore/cache/lru")))
        .contains("LRU")
        .doesNotContain("flow-box");
  }

  @Test
  void pageWithoutAFlowLoadsNoFlowAssets() {
    assertThat(browser.body("/en/lessons/hello-fault")).doesNotContain("flow.js", "flow.css");
  }

  @ParameterizedTest
  @CsvSource({
    "script=&d.servers=2, script=servers.3&",
    "script=load.6&d.load=0, script=load.6&",
    "script=seconds.10&add=down, script=seconds.10_down.0.1.2500.5000&",
    "script=down.0.1.7.9_hang.1.1.7.9&remove=0&f1=0, script=hang.1.1.7.9&",
    "script=seconds.10_slow.0.10.0.100&w0=1&h0=0&f0=30&l0=9, _slow.1.2.3000.1000&",
    "a=random-choices&a.choices=2, &a=random-choices_choices.3&",
    "b-policy=&t=40, &b=&t=40"
  })
  void formRedirectsToItsPermalink(String form, String link) {
    assertThat(location(PANEL + "&a-policy=random-choices&" + form)).contains(link);
  }

  @ParameterizedTest
  @CsvSource({
    "script=load, is not a valid script term",
    "script=moon.1, “moon” is unknown",
    "script=servers.999, cannot have the value 999",
    "a=guest, “guest” is unknown",
    "a=, “” is unknown",
    "a=random-choices_choices.0, cannot have the value 0",
    "add=flood, “flood” is unknown",
    "d.load=99, is not an integer",
    "t=-1, is not an integer",
    "guest=me, is incomplete",
    "run=1, is incomplete"
  })
  void invalidQueryIsRefusedWithAMessage(String query, String message) {
    EntityExchangeResult<String> response = browser.get(PANEL + "&" + query);

    assertThat(response.getStatus().value()).isEqualTo(400);
    assertThat(response.getResponseBody()).contains(message);
  }

  @Test
  void hundredfoldLoadStopsEarlyWithANotice() {
    String fragment =
        browser.body(PANEL + "&part&script=load.10000_seconds.120_down.99.1.600000.1&t=600000");

    assertThat(fragment).startsWith("<section").contains("The run stopped at");
  }

  @Test
  void failingRunLinkIsPinnedAndAnonymous() {
    UUID id = browser.submitForId(balancer().id(), balancerSource("return servers.get(0).id();"));
    String flow = link(browser.body(link(verdict(id), ".run-link")), ".run-flow");

    String page = server.browser().get(flow).getResponseBody();

    assertThat(page)
        .contains("The policy that failed", "data-pinned=\"true\"")
        .doesNotContain(id.toString(), id.toString().replace("-", ""), "name=\"d.load\"");
    assertThat(browser.body(flow + "&script=load.5&d.servers=0&add=down")).isEqualTo(page);
  }

  @ParameterizedTest
  @CsvSource({"return 1_000;, Violated rule:", "while (true) {}, Stopped."})
  void faultyPolicyIsReportedAndLimitedToItsRole(String body, String message) {
    String flow =
        link(
            verdict(browser.submitForId(balancer().id(), balancerSource(body))),
            ".compare.watch-it");

    assertThat(browser.body(flow))
        .contains("Your policy")
        .containsPattern("\"results\">\\s*<p class=\"flow-ending\"><b>" + message);
    String other = flow.replaceAll("preset=.*(&guest=\\w+).*", "preset=one-breaker$1");
    assertThat(browser.get(other).getStatus().value()).isEqualTo(400);
  }

  @Test
  void onlyAllowedActionsSolveAPuzzle() {
    Puzzle puzzle =
        catalogue.puzzles().stream()
            .filter(it -> it.strategy().spec().engine().equals("traffic"))
            .findFirst()
            .orElseThrow();
    assertThat(browser.body(address(puzzle, puzzle.shortestSolution())))
        .contains("class=\"hand-in\"");
    assertThat(browser.body(address(puzzle, List.of()) + "?script=moon.1&add=down"))
        .doesNotContain("class=\"hand-in\"", "flow-ending");

    String duplicate = ((ManualAction.Ask) puzzle.shortestSolution().getFirst()).what();
    for (ManualAction forged :
        List.of(
            new ManualAction.Ask(9, 0, "day.2"),
            new ManualAction.Ask(9, 0, "no word"),
            new ManualAction.Ask(9, 0, duplicate),
            new ManualAction.Drop(9, 0))) {
      List<ManualAction> actions =
          Stream.concat(puzzle.shortestSolution().stream(), Stream.of(forged)).toList();

      assertThat(browser.body(address(puzzle, actions)))
          .contains("One action in this link")
          .doesNotContain("class=\"hand-in\"");
    }
  }

  private static String address(Puzzle puzzle, List<ManualAction> actions) {
    ShareLinkToken.StrategyRef strategyRef =
        new ShareLinkToken.StrategyRef.Author(puzzle.id(), puzzle.strategy().fingerprint());
    return "/en/explore/"
        + new ShareLinkToken.Panel(
                "traffic", 1, new ShareLinkToken.Base.Preset(puzzle.preset()), strategyRef, actions)
            .encode();
  }

  private static Exercise balancer() {
    return catalogue.exercises().stream()
        .filter(it -> it.spec().role().equals("requests"))
        .findFirst()
        .orElseThrow();
  }

  private static String balancerSource(String body) {
    return """
    import dev.faultline.engine.traffic.api.*;
    import java.util.List;
    import java.util.random.RandomGenerator;

    public class %s implements RequestBalancer {
      public int pick(List<ServerReport> servers, long now, RandomGenerator random) { %s }
    }
    """
        .formatted(balancer().spec().className(), body);
  }

  private String verdict(UUID id) {
    browser.get("/en/submissions/" + id + "/events");
    return browser.body("/en/submissions/" + id);
  }

  private static String link(String page, String selector) {
    return Html.first(page, selector).attr("href");
  }

  private String location(String path) {
    return String.valueOf(browser.get(path).getResponseHeaders().getLocation());
  }
}
