package dev.faultline.content.trace;

import dev.faultline.content.wording.AuthoringError;
import dev.faultline.sim.Engines;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.ManualActionKind;
import dev.faultline.sim.PanelControls;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.View;
import dev.faultline.sim.manual.ManualActionText;
import dev.faultline.sim.trace.TraceEventGroups;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks a run against the assertions in its script.
public final class FigureRunChecker {

  private static final int MAX_NAMED = 8;

  /// The events of manual actions that can become part of the moment before them.
  private static final Set<TraceEvent.Kind> JOINS_MOMENT =
      EnumSet.of(TraceEvent.Kind.LOSE, TraceEvent.Kind.DUPLICATE, TraceEvent.Kind.CRASH);

  private final FigureRunSpec spec;
  private final CompletedRun run;
  private final View view;
  private final SentenceRenderer messages;
  private final List<Mismatch> mismatches = new ArrayList<>();

  /// A difference between the run and the script's `line`.
  public record Mismatch(int line, AuthoringError error) {}

  private FigureRunChecker(FigureRunSpec spec, CompletedRun run) {
    this.spec = spec;
    this.run = run;
    view = Engines.named(spec.inputs().engine()).view(run.trace());
    messages = SentenceRenderer.of(spec.inputs().engine(), Locale.ENGLISH);
  }

  /// Returns the differences between `run` and `spec`.
  public static List<Mismatch> of(FigureRunSpec spec, CompletedRun run) {
    FigureRunChecker checker = new FigureRunChecker(spec, run);
    checker.checkAll();
    return List.copyOf(checker.mismatches);
  }

  private void checkAll() {
    for (int position : run.skippedActions()) {
      reportMissed(spec.inputs().actions().get(position), spec.actionLines().get(position));
    }
    int end = run.trace().events().size() - 1;
    int lastNeeded =
        spec.until() == FigureRunSpec.END ? spec.from() : Math.max(spec.from(), spec.until());
    if (lastNeeded > end) {
      report(spec.line(), "run.no-event", lastNeeded, end);
      return;
    }
    FigureRunSpec.Part part = spec.part(run);
    if (spec.isExperiment()) {
      part = new FigureRunSpec.Part(0, part.last());
      for (int i = 0; i < spec.actionLines().size() && run.skippedActions().isEmpty(); i++) {
        checkPerformable(spec.inputs().actions().get(i), spec.actionLines().get(i), part);
      }
    } else if (spec.storyboard().steps().isEmpty()) {
      checkSize(part);
    } else {
      mismatches.addAll(new StoryboardMatcher(spec, run, view).mismatches());
    }
    checkOutcome(part);
    TraceAssertionChecker assertions = new TraceAssertionChecker(view, run, part);
    for (FigureRunSpec.Expected expected : spec.expected()) {
      assertions
          .check(expected.assertion())
          .ifPresent(actual -> report(expected.line(), "run.differs", expected.text(), actual));
    }
  }

  /// A panel offers only some actions, and only at the end of a moment.
  private void checkPerformable(ManualAction action, int line, FigureRunSpec.Part part) {
    Preset preset = spec.inputs().resolvePreset();
    PanelControls controls = Engines.named(spec.inputs().engine()).controls(preset.role());
    int at = action.atEvent();
    if (!controls.of(preset.allowedActions()).contains(ManualActionKind.of(action))) {
      report(line, "experiment.not-offered", ManualActionText.write(action), preset.name());
    } else if (at >= part.last()) {
      report(line, "experiment.until", part.last(), at);
    } else if (!(action instanceof ManualAction.PowerCut)) {
      int last = TraceEventGroups.of(run.trace()).of(at).last();
      while (last > at && JOINS_MOMENT.contains(run.trace().events().get(last).kind())) {
        last--;
      }
      if (last > at) {
        report(line, "experiment.moment", at, last);
      }
    }
  }

  private void checkSize(FigureRunSpec.Part part) {
    TraceEventGroups groups = TraceEventGroups.of(run.trace());
    int size = groups.of(part.last()).index() - groups.of(part.first()).index() + 1;
    if (size > FigureRunSpec.MAX_GROUPS) {
      report(spec.line(), "run.moments", size, FigureRunSpec.MAX_GROUPS);
    }
  }

  /// Reports an unexpected violation or an aborted run.
  private void checkOutcome(FigureRunSpec.Part part) {
    switch (run.outcome()) {
      case RunOutcome.Passed _ -> {}
      case RunOutcome.Broken(String property, _, int event, Sentence message) -> {
        boolean isExpected =
            spec.expected().stream()
                .anyMatch(each -> each.assertion() instanceof TraceAssertion.Violates);
        if (!isExpected && part.contains(event)) {
          report(spec.line(), "run.breaks", property, event, messages.render(message));
        }
      }
      case RunOutcome.Stopped(_, _, _, Sentence message) -> reportStopped(messages.render(message));
      case RunOutcome.Inconclusive(Sentence message) -> reportStopped(messages.render(message));
    }
  }

  private void reportStopped(String message) {
    report(spec.line(), "run.stopped", message);
  }

  private void reportMissed(ManualAction action, int line) {
    int at = action.atEvent();
    switch (action) {
      case ManualAction.Drop _, ManualAction.Hold _, ManualAction.Deliver _, ManualAction.Delay _ ->
          report(line, "run.missed.under-way", at, inFlight(at));
      case ManualAction.Duplicate _ -> report(line, "run.missed.sent", at, sent(at));
      case ManualAction.Crash _,
          ManualAction.PowerCut _,
          ManualAction.Restart _,
          ManualAction.Cut _,
          ManualAction.Heal _,
          ManualAction.Ask _ ->
          report(line, "run.missed", at);
    }
  }

  /// Messages that were sent, but not yet delivered or lost.
  private Object inFlight(int at) {
    List<View.Row> rows = view.rows().subList(0, Math.min(at + 1, view.rows().size()));
    return names(
        rows.stream()
            .filter(row -> row.kind() == TraceEvent.Kind.SEND)
            .filter(row -> rows.stream().noneMatch(end -> ends(end, row)))
            .toList());
  }

  private static boolean ends(View.Row end, View.Row sent) {
    return end.cause() == sent.event()
        && (end.kind() == TraceEvent.Kind.DELIVER || end.kind() == TraceEvent.Kind.LOSE);
  }

  private Object sent(int at) {
    List<View.Row> rows = view.rows().subList(0, Math.min(at + 1, view.rows().size()));
    return names(rows.stream().filter(row -> row.kind() == TraceEvent.Kind.SEND).toList());
  }

  private Object names(List<View.Row> sends) {
    String names =
        sends.stream()
            .skip(Math.max(0, sends.size() - MAX_NAMED))
            .map(row -> row.event() + " (" + messages.render(row.says()) + ")")
            .collect(Collectors.joining(", "));
    return names.isEmpty() ? AuthoringError.of("run.nothing") : names;
  }

  private void report(int line, String errorKey, Object... arguments) {
    mismatches.add(new Mismatch(line, AuthoringError.of(errorKey, arguments)));
  }
}
