package dev.faultline.sim;

import dev.faultline.api.Payload;

/// Lets an engine add its own events to the trace, besides sends and disk writes.

public interface Marks {

  /// Records an event at `node`, such as a {@link TraceEvent.Kind#DECIDE}, and returns the index of
  /// the trace event.
  int mark(TraceEvent.Kind kind, int node, String content);

  /// Has the trace show `value` as the content of the marked `event`. The digest is unchanged.
  default void attach(int event, Payload value) {}

  /// The virtual time of the current event.
  long nowMicros();

  /// The number of trace events so far; 0 if unknown.
  default int eventCount() {
    return 0;
  }

  /// A client's operation has completed after `micros`.
  default void latency(long micros) {}
}
