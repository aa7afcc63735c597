package dev.faultline.cli;

/// The command line is invalid; the message gives the problem and the fix.
final class UsageException extends Exception {

  UsageException(String message) {
    super(message, null, false, false);
  }

  /// The message, which is always there.
  String text() {
    return String.valueOf(getMessage());
  }
}
