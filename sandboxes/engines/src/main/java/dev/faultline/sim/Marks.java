package dev.faultline.sim;

/// Lets an engine add its own events to the trace, besides sends and disk writes.
public interface Marks {

  /// Records an event at `node`, such as a {@link TraceEvent.Kind#DECIDE}, and returns the index of
  /// the trace event.
  int mark(TraceEvent.Kind kind, int node, String content);

  /// The virtual time of the current event.
  long nowMicros();

  /// The number of trace events so far; 0 if unknown.
  default int eventCount() {
    return 0;
  }

  /// A client's operation has completed after `micros`.
  default void latency(long micros) {}
}
