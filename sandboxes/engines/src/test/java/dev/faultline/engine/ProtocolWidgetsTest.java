package dev.faultline.engine;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Trace;
import dev.faultline.sim.Widget;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The widgets of the engines `commit`, `network` and `security`.
class ProtocolWidgetsTest {

  private static final RunOptions PANEL = new RunOptions(1_000_000, true, 2_000);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          commit   | refusal          | 2pc           | Phase 1: prepare, vote yes, vote yes, vote no; Phase 2: decide, aborted, aborted, aborted
          commit   | coordinator-down | 2pc-log       | Committed 1 on disk, Forgotten 1 not synced
          commit   | three-takeover   | 3pc           | PreCommit, sent, pre-commit, sent; DoCommit, , ,
          commit   | proxy-full-pool  | proxy-pool    | c0: XID 1 pinned, c1: XID 2 blocked, XID 3 queued
          commit   | proxy-shop       | proxy-rows    | buyer, 100, XID 1; stock, 3, XID 1; merchant, 0, XID 1
          commit   | outbox-shop      | outbox        | ship, Stock, acknowledged, deleted; #1, credit, Merchant, awaiting Ack
          commit   | tcc-late-try     | tcc           | Try, reserved 30, refused, reserved 30; Confirm, , , ; Cancel, released 30, empty rollback, released 30
          commit   | saga-sold-out    | saga-steps    | compensated, ship 4 refused pivot, credit
          commit   | at-sold-out      | at            | Account, order #1, undo/1: balance 100→60; Stock, free
          network  | dns-moved        | dns-resolver  | shop.example NS shop 0-3600, www.shop.example 192.0.2.2 61-121
          network  | cc-sawtooth      | cc-window     | 23, 24, 25, 12
          network  | cc-sawtooth      | cc-queue      | 12 of 12
          security | calm             | oauth         | PKCE verifier, –, kept secret, –; access token, –, –, –
          """)
  void widgetShowsTheStateOfAPreset(String name, String scenario, String key, String expected) {
    Engine engine = Engines.named(name);
    Preset preset = engine.preset(scenario).orElseThrow();
    Trace trace =
        Objects.requireNonNull(
            engine.run(preset.toRunSpec(List.of()), engine.plain(preset.role()), PANEL).trace());
    SentenceRenderer english = SentenceRenderer.of(trace, Locale.ENGLISH);

    assertThat(engine.view(trace).drawings())
        .filteredOn(it -> it.title().key().equals("widget." + key))
        .map(it -> text(it.widget(), english))
        .anyMatch(it -> it.contains(expected), expected);
  }

  private static String text(Widget widget, SentenceRenderer english) {
    return switch (widget) {
      case Widget.Table it ->
          it.rows().stream().map(row -> text(row, english)).collect(joining("; "));
      case Widget.Slots it ->
          text(it.items(), english) + " " + it.items().size() + " of " + it.capacity();
      case Widget.Chain it -> text(it.items(), english);
      case Widget.Chart it -> it.values().toString();
      case Widget.Countdowns all ->
          all.countdowns().stream()
              .map(it ->
                  "%s %d-%d"
                      .formatted(
                          english.render(it.label().text()),
                          it.startMicros() / 1_000_000,
                          it.endMicros() / 1_000_000))
              .collect(joining(", "));
      case Widget.Bars _, Widget.Graph _ -> widget.toString();
    };
  }

  private static String text(List<Widget.Item> items, SentenceRenderer english) {
    return items.stream()
        .map(it -> Stream.concat(Stream.of(it.text()), it.notes().stream()))
        .map(lines -> lines.map(english::render).collect(joining(" ")))
        .collect(joining(", "));
  }
}
