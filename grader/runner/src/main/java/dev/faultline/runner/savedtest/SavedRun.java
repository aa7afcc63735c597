package dev.faultline.runner.savedtest;

import dev.faultline.sim.Check;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.replay.ReplayableRun;
import dev.faultline.sim.replay.ShareLinkToken;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The content of a learner's saved test: a run's inputs, and an outline of the events that they
/// caused. The outline shows which message or step each fault affected, so that the fault can be
/// applied at the corresponding place after the code has changed.
///
/// @param events the first [#MAX_EVENTS], without causes, and with a hash in place of each content
public record SavedRun(
    ReplayableRun replay, List<ManualAction> actions, List<String> nodes, List<TraceEvent> events) {

  public static final int MAX_EVENTS = 3_000;

  public static final int MAX_ACTIONS = 40;

  /// The maximum size of an encoded test.
  public static final int MAX_BYTES = 128 << 10;

  private static final String FORMAT = "faultline-test 1";

  public SavedRun {
    actions = List.copyOf(actions);
    nodes = List.copyOf(nodes);
    events = List.copyOf(events);
  }

  /// The test of the run `trace`, in which all of `actions` were applied.
  public static SavedRun of(ReplayableRun replay, List<ManualAction> actions, Trace trace) {
    return new SavedRun(
        replay,
        actions,
        trace.nodes(),
        trace.events().stream()
            .limit(MAX_EVENTS)
            .map(it ->
                new TraceEvent(
                    it.timeMicros(),
                    it.kind(),
                    it.node(),
                    it.peer(),
                    /* cause= */ -1,
                    it.type(),
                    contentHash(it)))
            .toList());
  }

  /// The stored form: four lines of header, then one for each event.
  public String encode() {
    return String.join(
        "\n",
        FORMAT,
        replay.encode(),
        token(actions),
        String.join("\t", nodes),
        events.stream()
            .map(it ->
                Stream.of(it.timeMicros(), it.kind(), it.node(), it.peer(), it.type(), it.content())
                    .map(String::valueOf)
                    .collect(Collectors.joining("\t")))
            .collect(Collectors.joining("\n")));
  }

  /// Whether the stored form has at most [#MAX_BYTES].
  public boolean fitsInATest() {
    return encode().getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
  }

  /// The inverse of [#encode].
  public static SavedRun decode(String text) {
    List<String> lines = text.lines().toList();
    Check.that(lines.getFirst().equals(FORMAT), "a saved test has an unknown format");
    return new SavedRun(
        ReplayableRun.decode(lines.get(1)),
        actionsOf(lines.get(2)),
        List.of(lines.get(3).split("\t")),
        lines.stream()
            .skip(4)
            .map(it -> it.split("\t"))
            .map(it ->
                new TraceEvent(
                    Long.parseLong(it[0]),
                    TraceEvent.Kind.valueOf(it[1]),
                    Integer.parseInt(it[2]),
                    Integer.parseInt(it[3]),
                    /* cause= */ -1,
                    it[4],
                    it[5]))
            .toList());
  }

  /// The actions in `token`, which is the share link of a simulator panel. An empty token has none.
  public static List<ManualAction> actionsOf(String token) {
    try {
      return !token.isEmpty() && ShareLinkToken.decode(token) instanceof ShareLinkToken.Panel panel
          ? panel.actions()
          : List.of();
    } catch (ShareLinkToken.BadLinkException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /// Encodes `actions` as a panel's token. The token's other fields are placeholders.
  static String token(List<ManualAction> actions) {
    return new ShareLinkToken.Panel(
            "test",
            0,
            new ShareLinkToken.Base.Preset("test"),
            new ShareLinkToken.StrategyRef.Engine(),
            actions)
        .encode();
  }

  static String contentHash(TraceEvent event) {
    return Integer.toUnsignedString(event.content().hashCode(), Character.MAX_RADIX);
  }
}
