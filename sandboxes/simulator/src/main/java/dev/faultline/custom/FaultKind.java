package dev.faultline.custom;

/// A kind of fault that a scenario permits. Its text is `fault.ID` in the bundle.
public enum FaultKind {
  LOSS,
  DUPLICATION,
  DELAYS,
  PARTITIONS,
  CRASHES,
  ONE_WAY_CUTS,
  PARTIAL_PARTITIONS,
  PAUSES,
  PERMANENT_FAILURES,
  CLOCK_SKEW,
  SCRIPTED,
  TORN_WRITES,
  BYZANTINE,
  LATE_STARTS,
  /// Stands for [#DELAYS] in the description of a spec with FIFO links.
  FIFO_DELAYS;

  /// Whether it takes nodes or links out of service for a period.
  public boolean isOutage() {
    return switch (this) {
      case PARTITIONS, CRASHES, ONE_WAY_CUTS, PARTIAL_PARTITIONS, PAUSES, PERMANENT_FAILURES ->
          true;
      case LOSS,
          DUPLICATION,
          DELAYS,
          CLOCK_SKEW,
          SCRIPTED,
          TORN_WRITES,
          BYZANTINE,
          LATE_STARTS,
          FIFO_DELAYS ->
          false;
    };
  }
}
