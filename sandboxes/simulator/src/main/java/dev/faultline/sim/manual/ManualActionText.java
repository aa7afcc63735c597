package dev.faultline.sim.manual;

import dev.faultline.sim.ManualAction;
import dev.faultline.sim.PowerCutMode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Parses and formats manual actions as authors write them: an event index, then a verb with its
/// message or node, such as `12 drop.7`, `30 crash-before-sync.2`, `31 cut.0.2`, `40 mend` or `50
/// ask.0 plum`.
public final class ManualActionText {

  /// The extra latency of a delayed message.
  public static final long DELAY_MICROS = 10_000;

  private static final Pattern LINE =
      Pattern.compile("(\\d{1,7}) ([a-z-]{1,20})((?:\\.\\d{1,7})*)(?: (\\S.{0,999}))?");

  private ManualActionText() {}

  /// Parses an action.
  ///
  /// @throws IllegalArgumentException if `line` is malformed; the message gives the reason
  public static ManualAction read(String line) {
    Matcher matcher = LINE.matcher(line);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "'" + line + "' is not of the form 'EVENT verb.NUMBER', such as '12 drop.7'");
    }
    int at = Integer.parseInt(matcher.group(1));
    List<Integer> subjects =
        Stream.of(matcher.group(3).split("\\."))
            .filter(number -> !number.isEmpty())
            .map(Integer::valueOf)
            .toList();
    String argument = matcher.group(4) == null ? "" : matcher.group(4);
    ParsedLine parsed = new ParsedLine(line, subjects, argument);
    return switch (matcher.group(2)) {
      case "drop" -> new ManualAction.Drop(at, parsed.subject());
      case "duplicate" -> new ManualAction.Duplicate(at, parsed.subject());
      case "hold" -> new ManualAction.Hold(at, parsed.subject());
      case "deliver" -> new ManualAction.Deliver(at, parsed.subject());
      case "delay" -> new ManualAction.Delay(at, parsed.subject(), DELAY_MICROS);
      case "crash" -> new ManualAction.Crash(at, parsed.subject(), ManualAction.CrashTiming.NOW);
      case "crash-before-sync" ->
          new ManualAction.Crash(at, parsed.subject(), ManualAction.CrashTiming.BEFORE_SYNC);
      case "crash-after-sync" ->
          new ManualAction.Crash(at, parsed.subject(), ManualAction.CrashTiming.AFTER_SYNC);
      case "power-cut" -> new ManualAction.PowerCut(at, parsed.subject(), parsed.mode());
      case "restart" -> new ManualAction.Restart(at, parsed.subject());
      case "cut" -> new ManualAction.Cut(at, subjects);
      case "mend" -> new ManualAction.Heal(at);
      case "ask" -> new ManualAction.Ask(at, parsed.subject(), argument);
      default ->
          throw new IllegalArgumentException(
              "'"
                  + matcher.group(2)
                  + "' is not an action; there are drop, duplicate, hold, deliver, delay, crash, "
                  + "crash-before-sync, crash-after-sync, power-cut, restart, cut, mend and ask");
    };
  }

  /// Formats `action` in the syntax of {@link #read}.
  public static String write(ManualAction action) {
    int at = action.atEvent();
    return switch (action) {
      case ManualAction.Drop(_, int message) -> at + " drop." + message;
      case ManualAction.Duplicate(_, int message) -> at + " duplicate." + message;
      case ManualAction.Hold(_, int message) -> at + " hold." + message;
      case ManualAction.Deliver(_, int message) -> at + " deliver." + message;
      case ManualAction.Delay(_, int message, _) -> at + " delay." + message;
      case ManualAction.Crash(_, int node, ManualAction.CrashTiming timing) ->
          switch (timing) {
            case NOW -> at + " crash." + node;
            case BEFORE_SYNC -> at + " crash-before-sync." + node;
            case AFTER_SYNC -> at + " crash-after-sync." + node;
          };
      case ManualAction.PowerCut(_, int node, PowerCutMode mode) ->
          at + " power-cut." + node + " " + mode.word();
      case ManualAction.Restart(_, int node) -> at + " restart." + node;
      case ManualAction.Cut(_, List<Integer> group) ->
          at + " cut" + group.stream().map(node -> "." + node).collect(Collectors.joining());
      case ManualAction.Heal _ -> at + " mend";
      case ManualAction.Ask(_, int node, String argument) -> at + " ask." + node + " " + argument;
    };
  }

  /// The parts of a line.
  private record ParsedLine(String line, List<Integer> subjects, String argument) {

    /// Which unsynced writes survive the power cut.
    PowerCutMode mode() {
      return PowerCutMode.named(argument)
          .orElseThrow(() ->
              new IllegalArgumentException(
                  "'" + line + "' does not say what is left; add none, all, last or torn"));
    }

    /// The one message or node.
    int subject() {
      if (subjects.size() != 1) {
        throw new IllegalArgumentException("'" + line + "' does not say one message or node");
      }
      return subjects.getFirst();
    }
  }
}
