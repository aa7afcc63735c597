package dev.faultline.sim.trace;

/// A range of a run's events: from `from`, inclusive, to `to`, exclusive.
public record EventSpan(int from, int to) {

  /// The end of a span that is still open.
  public static final int OPEN = Integer.MAX_VALUE;

  /// Whether the span contains `event`.
  public boolean includes(int event) {
    return from <= event && event < to;
  }
}
