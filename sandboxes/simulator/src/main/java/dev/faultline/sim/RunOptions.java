package dev.faultline.sim;

import org.jspecify.annotations.Nullable;

/// The limits and the recording options of a run.
///
/// @param stepBudget metered steps that the strategy may spend
/// @param recorded whether events are kept for the trace; the digest is the same either way
/// @param maxEvents the run ends early after this many events, and its liveness is then not checked
/// @param listener the event listener; may be null
/// @param renewsBudget whether the budget is renewed during long faults
public record RunOptions(
    long stepBudget,
    boolean recorded,
    int maxEvents,
    @Nullable RunListener listener,
    boolean renewsBudget) {

  /// A run whose budget is renewed.
  public RunOptions(
      long stepBudget, boolean recorded, int maxEvents, @Nullable RunListener listener) {
    this(stepBudget, recorded, maxEvents, listener, /* renewsBudget= */ true);
  }

  /// A run without an event limit.
  public RunOptions(long stepBudget, boolean recorded) {
    this(stepBudget, recorded, Integer.MAX_VALUE);
  }

  /// A run without a listener.
  public RunOptions(long stepBudget, boolean recorded, int maxEvents) {
    this(stepBudget, recorded, maxEvents, null);
  }
}
