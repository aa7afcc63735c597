package dev.faultline.cli;

/// The server cannot start although its arguments are valid, because a resource it needs is in use.
/// Says what, and how to mend it, in one line.
final class ServerStartException extends Exception {

  ServerStartException(String message) {
    super(message, null, false, false);
  }

  /// The message, which is always there.
  String text() {
    return String.valueOf(getMessage());
  }
}
