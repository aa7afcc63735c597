package dev.faultline.sql.locking;

/// The first statement that the locking engine cannot parse. It stops there.
///
/// @param step its index; -1 when it is one of the setup
/// @param words of it, or a bound
public record UnsupportedStatement(int step, Why why, String words) {

  /// Why it is not read.
  public enum Why {
    /// These words are none of ours.
    WORDS,
    /// More rows than are kept.
    ROWS,
    /// A longer calculation than is done.
    LONG
  }

  /// Ends the reading of a statement.
  static final class Sign extends Exception {

    private static final long serialVersionUID = 1;

    private final Why why;

    Sign(Why why, String words) {
      super(words, null, false, false);
      this.why = why;
    }

    UnsupportedStatement at(int step) {
      return new UnsupportedStatement(step, why, String.valueOf(getMessage()));
    }
  }
}
