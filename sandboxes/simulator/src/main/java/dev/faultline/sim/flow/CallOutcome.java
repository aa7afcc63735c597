package dev.faultline.sim.flow;

/// The outcome of a request or a call, as its caller sees it.
public enum CallOutcome {
  /// It has not ended.
  OPEN,
  /// It succeeded.
  SERVED,
  /// It got a fallback, such as a default value.
  DEGRADED,
  /// It was rejected without being processed.
  REFUSED,
  /// It was begun, and ended in an error.
  FAILED,
  /// The caller timed out. The work may continue.
  LATE;

  /// Whether the caller got no result.
  public boolean isLost() {
    return this == REFUSED || this == FAILED || this == LATE;
  }
}
