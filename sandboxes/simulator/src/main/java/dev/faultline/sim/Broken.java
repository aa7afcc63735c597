package dev.faultline.sim;

/// A property violation.
///
/// @param node the index of the node at which it was observed
/// @param event the index of the violating trace event; {@link #NOW} if a required event is
///   missing, which is marked at the end of the run
/// @param says the message for the learner
public record Broken(Property property, int node, int event, Sentence says) {

  /// No event caused the violation: a required event did not happen.
  public static final int NOW = -1;

  public RunOutcome outcome(int brokenAt) {
    return new RunOutcome.Broken(property.id(), property.kind(), brokenAt, says);
  }
}
