package dev.faultline.learning.debugger;

import dev.faultline.grader.SourceFile;
import dev.faultline.learning.panel.simulation.DiskContentTimeline;
import dev.faultline.runner.debug.CallRecording;
import dev.faultline.runner.debug.RecordedCall;
import dev.faultline.runner.debug.ValueRenderer;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.trace.NodeDowntimes;
import dev.faultline.sim.trace.TraceEventGroups;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds a [DebuggerTimeline] by merging the recorded calls of the learner's code with the events
/// of their trace. The events are grouped into *moments*: a trigger, such as a delivery, and its
/// effects. Each call becomes one step, and so does each moment without a call.
final class DebuggerTimelineBuilder {

  /// Events that are further from the selected call are left out, unless a call caused them.
  private static final int MAX_DISTANCE = 3_000;

  private static final int MAX_EVENTS_PER_STEP = 40;

  private final DescribedTrace run;
  private final CallRecording recording;
  private final List<RecordedCall> calls;
  private final List<TraceEvent> events;

  /// The source location that caused each event, by the event's index.
  private final Map<Integer, Integer> origins = new HashMap<>();

  private final List<DebuggerTimeline.Step> steps = new ArrayList<>();
  private final int selectedCall;
  private int selectedStep;

  DebuggerTimelineBuilder(DescribedTrace run, CallRecording recording) {
    this.run = run;
    this.recording = recording;
    calls = recording.calls();
    events = run.trace().events();
    selectedCall =
        Math.clamp((long) recording.selectedCall() - recording.firstCall(), 0, calls.size() - 1);
    // An engine that executes calls ahead of their events cannot say which line caused an event.
    if (!run.runsAhead()) {
      calls.forEach(it -> origins.putAll(it.origins()));
    }
  }

  DebuggerTimeline build(List<SourceFile> files) {
    if (run.isFlow()) {
      addFlowSteps();
    } else if (run.isService()) {
      for (int call = 0; call < calls.size(); call++) {
        addStep(eventBefore(call), eventBefore(call), calls.get(call));
      }
      selectedStep = selectedCall;
    } else {
      addSteps();
    }
    List<DebuggerTimeline.Node> nodes =
        Stream.concat(
                recording.initialFields().keySet().stream(), calls.stream().map(RecordedCall::node))
            .distinct()
            .sorted()
            .limit(CallRecording.MAX_NODES)
            .map(this::node)
            .toList();
    return new DebuggerTimeline(
        files,
        nodes,
        steps,
        selectedStep,
        recording.firstCall(),
        recording.totalCalls(),
        run.isFlow(),
        run.isService());
  }

  /// Adds a step for each call in a traffic simulation, whose trace is only a summary. A call is
  /// matched by time with the next event, or with `events.size()` if it follows the last.
  private void addFlowSteps() {
    int event = 0;
    for (RecordedCall call : calls) {
      while (event < events.size() && events.get(event).timeMicros() < call.position()) {
        event++;
      }
      steps.add(
          new DebuggerTimeline.Step(event, DescribedTrace.time(call.position()), List.of(), call));
    }
    selectedStep = selectedCall;
  }

  private void addSteps() {
    // The recording may be only a window of the run's calls. Moments outside it are left out.
    int from = recording.firstCall() == 0 ? 0 : eventBefore(0);
    int until =
        recording.firstCall() + calls.size() == recording.totalCalls()
            ? events.size()
            : eventBefore(calls.size() - 1);
    int nextCall = 0;
    for (TraceEventGroups.Moment moment : TraceEventGroups.of(events).all()) {
      int first = moment.first();
      boolean hasCall = eventBefore(nextCall) <= moment.last();
      if (!hasCall
          && from <= first
          && first <= until
          && Math.abs(first - eventBefore(selectedCall)) <= MAX_DISTANCE) {
        addStep(first, moment.last(), null);
      }
      // The moment's events are divided among its calls: each gets those up to the next call.
      for (; eventBefore(nextCall) <= moment.last(); nextCall++) {
        int last = Math.min(moment.last(), eventBefore(nextCall + 1));
        selectedStep = nextCall == selectedCall ? steps.size() : selectedStep;
        addStep(first, last, calls.get(nextCall));
        first = last + 1;
      }
    }
  }

  /// The last event before a call; beyond all events if there is no such call.
  private int eventBefore(int call) {
    return call < calls.size()
        ? Math.clamp(calls.get(call).position(), 0, events.size() - 1)
        : Integer.MAX_VALUE;
  }

  private void addStep(int first, int last, @Nullable RecordedCall call) {
    List<DebuggerTimeline.Event> shown = new ArrayList<>();
    for (int index = first; index <= last; index++) {
      int cause = events.get(index).cause();
      if (shown.size() == MAX_EVENTS_PER_STEP) {
        shown.add(
            new DebuggerTimeline.Event(
                index, ValueRenderer.OMITTED + "+" + (last - index + 1), 0, -1));
        break;
      }
      shown.add(
          new DebuggerTimeline.Event(
              index,
              run.describe(index),
              origins.getOrDefault(cause < 0 ? index : cause, 0),
              cause));
    }
    steps.add(
        new DebuggerTimeline.Step(
            last, DescribedTrace.time(events.get(last).timeMicros()), shown, call));
  }

  private DebuggerTimeline.Node node(int index) {
    List<DebuggerTimeline.DiskEntry> disk =
        DiskContentTimeline.of(
                run.trace(), index, it -> run.content(events.get(it)), run.view().gone())
            .stream()
            .map(it ->
                new DebuggerTimeline.DiskEntry(
                    it.key(), it.value(), it.span().from(), it.span().to(), it.isSynced()))
            .filter(it ->
                it.to() > steps.getFirst().lastEvent() && it.from() <= steps.getLast().lastEvent())
            .sorted(Comparator.comparingInt(DebuggerTimeline.DiskEntry::from))
            .toList();
    return new DebuggerTimeline.Node(
        index,
        run.isService() ? run.messages().text("stores") : run.nodeName(index),
        recording.initialFields().getOrDefault(index, Map.of()),
        disk,
        NodeDowntimes.down(run.trace(), index));
  }
}
