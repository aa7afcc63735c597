package dev.faultline.sim.trace;

import dev.faultline.sim.Engines;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A recorded run as human-readable steps, in one language.
///
/// @param lanes names of the nodes, by index
/// @param steps the displayed events, in order
public record RunNarration(List<String> lanes, List<Step> steps) {

  private static final int MICROS_IN_MILLI = 1000;

  public RunNarration {
    lanes = List.copyOf(lanes);
    steps = List.copyOf(steps);
  }

  /// One step.
  ///
  /// @param event index of the trace event, from 0
  /// @param time virtual time, such as `1.234 ms`
  /// @param lane name of the node where it happens; empty if there is none
  /// @param isViolation whether the violation occurred here
  public record Step(
      int event,
      String time,
      TraceEvent.Kind kind,
      String lane,
      String text,
      boolean isViolation) {}

  /// Describes `trace` in the language of `locale`.
  ///
  /// @param failedAt index of the violating event, from 0
  public static RunNarration of(Trace trace, int failedAt, Locale locale) {
    View view = Engines.named(trace.engine()).view(trace);
    SentenceRenderer messages = SentenceRenderer.of(trace, locale);
    List<String> names = view.lanes().stream().map(lane -> messages.nodeName(lane.name())).toList();
    int failedRow = failedRow(view, failedAt);
    List<Step> steps = new ArrayList<>(view.rows().size());
    for (View.Row row : view.rows()) {
      if (row.kind() == TraceEvent.Kind.SET_TIMER) {
        continue;
      }
      steps.add(
          new Step(
              row.event(),
              timestamp(row.timeMicros()),
              row.kind(),
              row.lane() < 0 ? "" : names.get(row.lane()),
              messages.render(row.says()),
              row.event() == failedRow));
    }
    return new RunNarration(names, steps);
  }

  /// The steps as plain text; an arrow marks the violation.
  public List<String> lines() {
    int width = lanes.stream().mapToInt(String::length).max().orElse(0);
    return steps.stream()
        .map(step ->
            "%12s  %s  %s%s"
                .formatted(
                    step.time(),
                    padded(step.lane(), width),
                    step.text(),
                    step.isViolation() ? "  <--" : ""))
        .toList();
  }

  /// The last displayed row at or before the violating event, which may itself be hidden.
  private static int failedRow(View view, int failedAt) {
    int found = -1;
    for (int row = 0; row < view.rows().size(); row++) {
      if (row <= failedAt && view.rows().get(row).kind() != TraceEvent.Kind.SET_TIMER) {
        found = row;
      }
    }
    return found;
  }

  /// A point in time: in milliseconds, or as `h:mm:ss.mmm` from 100 s on.
  public static String timestamp(long micros) {
    Duration time = Duration.ofMillis(micros / MICROS_IN_MILLI);
    if (time.toSeconds() >= 100) {
      return "%d:%02d:%02d.%03d"
          .formatted(
              time.toHours(), time.toMinutesPart(), time.toSecondsPart(), time.toMillisPart());
    }
    return "%d.%03d ms".formatted(micros / MICROS_IN_MILLI, micros % MICROS_IN_MILLI);
  }

  private static String padded(String text, int width) {
    return text + " ".repeat(width - text.length());
  }
}
