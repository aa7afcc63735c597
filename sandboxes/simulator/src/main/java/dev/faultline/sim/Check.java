package dev.faultline.sim;

/// Checks the invariants of our own code; always enabled. A failure is our fault, never a
/// learner's.
public final class Check {

  private Check() {}

  /// Throws unless `condition` holds.
  ///
  /// @throws Failed with `message`
  public static void that(boolean condition, String message) {
    if (!condition) {
      throw failed(message);
    }
  }

  /// The exception to throw directly, when the message is too expensive to build on every check.
  public static Failed failed(String message) {
    return new Failed(message);
  }

  /// One of our own invariants does not hold.
  public static final class Failed extends IllegalStateException {

    private Failed(String message) {
      super(message);
    }
  }
}
