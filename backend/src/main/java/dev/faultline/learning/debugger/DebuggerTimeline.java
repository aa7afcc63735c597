package dev.faultline.learning.debugger;

import dev.faultline.grader.SourceFile;
import dev.faultline.runner.debug.RecordedCall;
import dev.faultline.sim.trace.EventSpan;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The data that the debugger's script steps through, as JSON. A `line` is a position in the
/// learner's files, encoded as one number in the way that [DebugProbes] defines.
///
/// @param selected the index of the initial step
/// @param firstCall how many of the run's `totalCalls` precede the recorded ones
/// @param traffic whether it is a traffic simulation, whose trace is only a summary
/// @param service whether the only node stands for the tables and keys of a service
record DebuggerTimeline(
    List<SourceFile> files,
    List<Node> nodes,
    List<Step> steps,
    int selected,
    int firstCall,
    int totalCalls,
    boolean traffic,
    boolean service) {

  /// A node that runs the learner's code.
  ///
  /// @param fields their values before the first step
  record Node(
      int index,
      String name,
      Map<String, String> fields,
      List<DiskEntry> disk,
      List<EventSpan> outages) {}

  /// A value that is on a disk from trace event `from` until before `to`.
  record DiskEntry(String key, String value, int from, int to, boolean synced) {}

  /// A call into the learner's code, or a moment of the run without one.
  ///
  /// @param lastEvent the last trace event up to its end
  record Step(int lastEvent, String time, List<Event> events, @Nullable RecordedCall call) {}

  /// A trace event.
  ///
  /// @param line the line that caused it, or that sent its message or set its timer; else 0
  /// @param cause the event that sent its message or set its timer; else -1
  record Event(int index, String text, int line, int cause) {}
}
