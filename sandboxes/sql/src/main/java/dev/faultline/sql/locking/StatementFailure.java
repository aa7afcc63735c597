package dev.faultline.sql.locking;

import dev.faultline.sql.StatementOutcome;

/// A statement that was read and can not be carried out. Codes are H2's, so that outcomes can be
/// compared.
final class StatementFailure extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final int code;

  private StatementFailure(int code, String message) {
    super(message, null, false, false);
    this.code = code;
  }

  static StatementFailure keyTwice(int key) {
    return new StatementFailure(23_505, "There is a row with the key " + key + " already");
  }

  static StatementFailure tooLarge() {
    return new StatementFailure(22_003, "The number is too large");
  }

  static StatementFailure divisionByZero() {
    return new StatementFailure(22_012, "Division by zero");
  }

  StatementOutcome.Failed outcome() {
    return new StatementOutcome.Failed(code, String.valueOf(getMessage()), 0);
  }
}
