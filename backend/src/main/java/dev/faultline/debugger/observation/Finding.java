package dev.faultline.debugger.observation;

import dev.faultline.sim.Sentence;
import java.util.List;

/// A candidate for an [Observation].
///
/// @param rank from 0 to 100; the highest are shown
/// @param steps the calls that show it
/// @param field the field that it is about, which decides the steps' lines; or empty
/// @param events the trace events without a call that show it
record Finding(int rank, Sentence says, List<RunStep> steps, String field, List<Integer> events) {
  Finding(int rank, Sentence says, List<RunStep> steps) {
    this(rank, says, steps, "", List.of());
  }

  /// False where a step is only an example, whose values would add nothing.
  boolean describesSteps() {
    return !kind().equals("unread") && !kind().equals("unchanged");
  }

  /// The first part of the sentence's key.
  String kind() {
    return says.key().replaceFirst("\\..*", "");
  }
}
