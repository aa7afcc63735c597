package dev.faultline.check.recovery;

/// A page whose balance differs from the expected one.
///
/// @param kind the most likely cause
/// @param transaction the affected transaction; -1 if no single one explains the mismatch
/// @param page the first affected page
/// @param expected the correct balance
/// @param seen the actual balance
public record PageMismatch(Kind kind, int transaction, int page, long expected, long seen) {

  /// What went wrong.
  public enum Kind {
    /// A committed change is missing.
    LOST,
    /// An uncommitted change is present.
    LEFT,
    /// An interrupted commit was partly applied.
    HALF,
    /// A change was applied twice.
    TWICE,
    /// A change was undone twice.
    UNDONE_TWICE,
    /// No single cause explains the mismatch.
    ODD
  }
}
