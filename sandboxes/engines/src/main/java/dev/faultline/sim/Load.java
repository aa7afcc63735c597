package dev.faultline.sim;

/// How much of the simulator the nodes of one run take up. A strategy that asks for more than there
/// may be is stopped, with a sentence that says what. [RunLimits] has the numbers.
final class Load {

  private int timers;
  private int messages;
  private int messagesOfCallback;

  void callbackBegins() {
    messagesOfCallback = 0;
  }

  /// @throws Signal {@link Signal#TIMERS} when there are too many
  void timerSet(Node by) {
    if (++timers > RunLimits.MAX_TIMERS && by.spec().underTest()) {
      throw Signal.TIMERS;
    }
  }

  void timerOver() {
    timers--;
  }

  /// @throws Signal {@link Signal#MESSAGES} or {@link Signal#IN_FLIGHT} when there are too many
  void messageSent(Node by) {
    messages++;
    if (++messagesOfCallback > RunLimits.MAX_MESSAGES_PER_CALLBACK && by.spec().underTest()) {
      throw Signal.MESSAGES;
    }
    if (messages > RunLimits.MAX_MESSAGES_IN_FLIGHT && by.spec().underTest()) {
      throw Signal.IN_FLIGHT;
    }
  }

  void messageOver() {
    messages--;
  }

  /// @param unsynced how many writes of a node are not synced
  /// @param log how many entries its log has
  /// @throws Signal {@link Signal#WRITES} when there are too many
  static void written(int unsynced, int log) {
    if (unsynced > RunLimits.MAX_WRITES || log > RunLimits.MAX_WRITES) {
      throw Signal.WRITES;
    }
  }
}
