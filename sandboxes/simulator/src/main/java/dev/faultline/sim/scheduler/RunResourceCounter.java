package dev.faultline.sim.scheduler;

import dev.faultline.sim.metering.StrategyAbortError;
import org.jspecify.annotations.Nullable;

/// Counts the simulator resources that the nodes of one run use. A strategy that exceeds a limit is
/// stopped with a specific message. [RunLimits] has the numbers.
final class RunResourceCounter {

  private int timers;
  private int messages;
  private int messagesOfCallback;
  private @Nullable StepBudgetRenewal renewal;

  void setRenewal(StepBudgetRenewal value) {
    renewal = value;
  }

  void callbackBegins(long nowMicros) {
    if (renewal != null) {
      renewal.beforeCallback(nowMicros);
    }
    messagesOfCallback = 0;
  }

  /// @throws StrategyAbortError {@link StrategyAbortError#TIMERS} when there are too many
  void timerSet(SimulatedNode node) {
    if (++timers > RunLimits.MAX_TIMERS && node.spec().underTest()) {
      throw StrategyAbortError.TIMERS;
    }
  }

  void timerDone() {
    timers--;
  }

  /// @throws StrategyAbortError {@link StrategyAbortError#MESSAGES} or {@link
  ///   StrategyAbortError#IN_FLIGHT} when there are too many
  void messageSent(SimulatedNode node) {
    messages++;
    if (++messagesOfCallback > RunLimits.MAX_MESSAGES_PER_CALLBACK && node.spec().underTest()) {
      throw StrategyAbortError.MESSAGES;
    }
    if (messages > RunLimits.MAX_MESSAGES_IN_FLIGHT && node.spec().underTest()) {
      throw StrategyAbortError.IN_FLIGHT;
    }
  }

  void messageDone() {
    messages--;
  }

  /// @param unsynced how many writes of a node are not synced
  /// @param log how many entries its log has
  /// @throws StrategyAbortError {@link StrategyAbortError#WRITES} when there are too many
  static void checkWrites(int unsynced, int log) {
    if (unsynced > RunLimits.MAX_WRITES || log > RunLimits.MAX_WRITES) {
      throw StrategyAbortError.WRITES;
    }
  }
}
