package dev.faultline.learning.panel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Language;
import dev.faultline.content.model.Puzzle;
import dev.faultline.custom.CustomEngine;
import dev.faultline.learning.panel.simulation.PanelControlsView.Request;
import dev.faultline.learning.panel.simulation.PanelControlsView.RequestTarget;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.View;
import dev.faultline.sim.flow.FlowEngine;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.FlowRole;
import dev.faultline.tidy.Shipped;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// What the actors of a panel offer. Every puzzle and experiment of a simulation panel plays in a
/// preset, so the sweeps cover all presets.
@Tag("integration")
class PanelRequestsTest {

  private static final Pattern CHINESE = Pattern.compile("\\p{IsHan}");

  static Stream<String> engines() {
    Shipped.catalogue().registerCustomEngines();
    return Stream.concat(
            Shipped.catalogue().exercises().stream().map(it -> it.spec().engine()),
            Shipped.catalogue().puzzles().stream().map(it -> it.strategy().spec().engine()))
        .distinct();
  }

  @ParameterizedTest
  @MethodSource("engines")
  void everyOfferedRequestHasALabelInBothLanguages(String name) {
    List<String> raw = new ArrayList<>();

    for (Preset preset : presets(name)) {
      for (Language language : Language.values()) {
        offers(name, preset, language).stream()
            .filter(it -> !isLabelled(it, language))
            .forEach(it -> raw.add(preset.name() + ", " + language + ": " + it.value()));
      }
    }

    assertThat(raw).as("requests without a label; see docs/views.md#requests").isEmpty();
  }

  @ParameterizedTest
  @MethodSource("engines")
  void everyRequestOfAPresetIsOfferedBySomeActor(String name) {
    for (Preset preset : presets(name)) {
      assertThat(targets(name, preset, Language.EN).stream().flatMap(it -> it.requests().stream()))
          .map(Request::value)
          .as(preset.name())
          .containsAll(preset.asked().isEmpty() ? List.of() : preset.wishes());
    }
  }

  @ParameterizedTest
  @MethodSource("engines")
  void everyRequestEventIsASentenceInBothLanguages(String name) {
    List<String> raw = new ArrayList<>();
    Set<String> sent = new HashSet<>();

    for (Preset preset : Engines.isCustom(name) ? List.<Preset>of() : presets(name)) {
      SimulationPanelRun plain = run(name, preset, List.of());
      if (!plain.isHttp()) {
        raw.addAll(rawEvents(plain));
        for (Request request : offers(name, preset, Language.EN)) {
          ManualAction ask =
              new ManualAction.Ask(plain.initialCursor(), request.receiver(), request.value());
          if (sent.add(preset.role() + request.title())) {
            raw.addAll(rawEvents(run(name, preset, List.of(ask))));
          }
        }
      }
    }

    assertThat(raw.stream().distinct()).as("see docs/views.md#requests").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"cache, EN", "cache, ZH", "traffic, EN", "traffic, ZH"})
  void everyFaultOfAFlowPuzzleIsASentence(String name, Language language) {
    SentenceRenderer messages = SentenceRenderer.of(name, language.locale());

    for (FlowRole<?> role : ((FlowEngine) Engines.named(name)).flows()) {
      for (FlowRole.Opening opening : role.openings()) {
        for (FlowFault fault : opening.pushes()) {
          Sentence says = role.says(opening.script(), fault);
          assertThat(new Request(0, says.key(), messages.render(says)))
              .matches(it -> isLabelled(it, language));
        }
      }
    }
  }

  @Test
  void browserAndAttackerOfferOnlyTheirOwnActions() {
    assertThat(menus("security", "stolen-code", Language.ZH))
        .containsExactly(
            "浏览器: 重新加载页面",
            "攻击者: 不带 verifier 兑换授权码",
            "攻击者: 把 challenge 当作 verifier 兑换授权码",
            "攻击者: 用攻击者自己的 verifier 兑换授权码",
            "攻击者: 给 Ann 发一个不带 PKCE challenge 的链接",
            "攻击者: 给 Ann 发一个攻击者自家应用的授权链接",
            "攻击者: 冒充冲印店兑换授权码");
  }

  @Test
  void sharedRequestIsNamedForEachActor() {
    assertThat(menus("security", "renewal", Language.EN))
        .containsExactly(
            "Client: Leak the refresh token to the attacker",
            "Client: Refresh the tokens",
            "Client: Fetch Ann’s photos",
            "Attacker: Use the stolen refresh token");
  }

  @ParameterizedTest
  @CsvSource({
    "network, dns-walk, update www.shop.example 2 60, Shop’s DNS",
    "commit, at-shop, balance +40, Account",
    "commit, at-shop, books +2, Stock",
    "commit, proxy-shop, restart db, Proxy"
  })
  void relayedRequestIsOfferedByItsActorAndKeepsItsReceiver(
      String engine, String preset, String request, String actor) {
    assertThat(targets(engine, preset(engine, preset), Language.EN))
        .filteredOn(it ->
            it.requests().stream()
                .anyMatch(own -> own.value().equals(request) && own.receiver() == 0))
        .map(RequestTarget::name)
        .containsExactly(actor);
  }

  @Test
  void olderLinkStillPerformsAnActionThatItsActorNoLongerOffers() {
    List<ManualAction> attackerReloads = List.of(new ManualAction.Ask(18, 4, "reload"));

    SimulationPanelRun run = run("security", preset("security", "stolen-code"), attackerReloads);

    assertThat(run.skippedActions()).isEmpty();
    assertThat(SimulationPanelViewFactory.of(run, 19, Language.EN).position().missed()).isZero();
  }

  @Test
  void shortestSolutionsUseOnlyOfferedRequests() {
    Shipped.catalogue().registerCustomEngines();
    for (Puzzle puzzle : Shipped.catalogue().puzzles()) {
      String name = puzzle.strategy().spec().engine();
      Preset preset = puzzle.ownPreset().orElseGet(() -> preset(name, puzzle.preset()));
      for (ManualAction action : puzzle.shortestSolution()) {
        if (action instanceof ManualAction.Ask(_, int node, String request)
            && presets(name).contains(preset)
            && !Engines.named(name).acceptsTypedRequest(node, request)) {
          assertThat(
                  targets(name, preset, Language.EN).stream().flatMap(it -> it.requests().stream()))
              .as(puzzle.id())
              .anyMatch(it -> it.receiver() == node && it.value().equals(request));
        }
      }
    }
  }

  @Test
  void keyEventsOfTheOAuthPuzzleCallTheUserAnn() {
    assertThat(
            SimulationPanelService.initialView("security", "stolen-code", Language.ZH)
                .pictures()
                .timelineJson())
        .contains("Ann 开始登录，攻击者能看到她浏览器里的 URL")
        .doesNotContain("sign-in", "安");
  }

  private static boolean isLabelled(Request request, Language language) {
    return !request.title().equals(request.value())
        && CHINESE.matcher(request.title()).find() == (language == Language.ZH);
  }

  /// The sentences of requests that only quote the request after a colon, or consist of it.
  private static List<String> rawEvents(SimulationPanelRun run) {
    List<String> raw = new ArrayList<>();
    List<View.Row> rows = run.engine().view(run.trace()).rows();
    for (Language language : Language.values()) {
      SentenceRenderer messages = SentenceRenderer.of(run.trace(), language.locale());
      for (View.Row row : rows) {
        if (row.kind() == TraceEvent.Kind.CLIENT && !row.says().arguments().isEmpty()) {
          String text = messages.render(row.says());
          String brief = messages.render(Sentence.plain(row.says().arguments().getLast()));
          if (text.matches("(.*(: |：))?" + Pattern.quote(brief))) {
            raw.add(run.setup().role() + ": " + text);
          }
        }
      }
    }
    return raw;
  }

  private static List<Preset> presets(String name) {
    Engine engine = Engines.named(name);
    return engine.presets().stream().filter(it -> !FlowEngine.isFlow(engine, it.role())).toList();
  }

  private static Preset preset(String engine, String name) {
    return Engines.named(engine).preset(name).orElseThrow();
  }

  private static List<String> menus(String engine, String preset, Language language) {
    return SimulationPanelService.initialView(engine, preset, language)
        .controls()
        .requestTargets()
        .stream()
        .flatMap(actor -> actor.requests().stream().map(it -> actor.name() + ": " + it.title()))
        .toList();
  }

  /// The buttons of the actors' menus, or the buttons and sliders of the network tab.
  private static List<Request> offers(String name, Preset preset, Language language) {
    if (Engines.isCustom(name) || !run(name, preset, List.of()).isHttp()) {
      return targets(name, preset, language).stream()
          .flatMap(it -> it.requests().stream())
          .toList();
    }
    BrowserNetworkTabView tab =
        Objects.requireNonNull(
            SimulationPanelService.initialView(name, preset.name(), language).pictures().network());
    return Stream.concat(
            tab.buttons().stream().map(it -> new Request(0, it.act().split(" ", 2)[1], it.label())),
            tab.sliders().stream().map(it -> new Request(it.node(), it.command(), it.label())))
        .toList();
  }

  private static List<RequestTarget> targets(String name, Preset preset, Language language) {
    Engine engine = Engines.named(name);
    return new PanelRequests(
            engine,
            new SimulationPanelSetup.FromPreset(preset, Optional.empty()),
            engine instanceof CustomEngine custom
                ? custom.description().nodes()
                : run(name, preset, List.of()).trace().nodes(),
            SentenceRenderer.of(name, language.locale()).forRole(preset.role()))
        .targets();
  }

  private static SimulationPanelRun run(String name, Preset preset, List<ManualAction> actions) {
    return SimulationPanelService.run(
        Engines.named(name),
        SimulationPanelService.initialToken(name, preset.name()).with(actions),
        new SimulationPanelSetup.FromPreset(preset, Optional.empty()));
  }
}
