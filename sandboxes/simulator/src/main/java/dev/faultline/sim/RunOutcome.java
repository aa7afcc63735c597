package dev.faultline.sim;

/// The checked outcome of one run. Its `toString` is part of verdict digests, so renaming a record
/// or a component changes them.
public sealed interface RunOutcome {

  /// Every property held.
  record Passed() implements RunOutcome {}

  /// A property was violated.
  ///
  /// @param property id of the property
  /// @param brokenAt index of the trace event at which it was first violated, from 0
  /// @param says the message for the learner
  record Broken(String property, Property.Kind kind, int brokenAt, Sentence says)
      implements RunOutcome {}

  /// The strategy exceeded a budget, or threw.
  ///
  /// @param handler the callback that was running, such as `onPrepare`
  /// @param brokenAt index of the last trace event, from 0
  record Stopped(StopReason why, String handler, int brokenAt, Sentence says)
      implements RunOutcome {}

  /// A fault was armed and did not happen, or the engine broke one of its own rules: our fault,
  /// never counted against a learner.
  record Inconclusive(Sentence says) implements RunOutcome {}

  /// Why a strategy was stopped.
  enum StopReason {
    STEPS,
    MEMORY,
    DEPTH,
    THREW
  }
}
