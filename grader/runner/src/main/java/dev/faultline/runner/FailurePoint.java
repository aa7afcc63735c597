package dev.faultline.runner;

import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Trace;
import java.util.Optional;

/// The event at which a run failed, and its message.
record FailurePoint(int event, Sentence message) {

  /// Empty unless `outcome` is the strategy's failure.
  static Optional<FailurePoint> of(RunOutcome outcome) {
    return switch (outcome) {
      case RunOutcome.Passed _, RunOutcome.Inconclusive _ -> Optional.empty();
      case RunOutcome.Broken it -> Optional.of(new FailurePoint(it.brokenAt(), it.says()));
      case RunOutcome.Stopped it -> Optional.of(new FailurePoint(it.brokenAt(), it.says()));
    };
  }

  /// This point, or the end of `trace` if that is earlier.
  FailurePoint within(Trace trace) {
    return new FailurePoint(Math.min(event, trace.events().size() - 1), message);
  }
}
