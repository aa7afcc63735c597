package dev.faultline.sim.flow;

import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.scheduler.StrategyFailure;

/// Carries an exception of the strategy under test to the end of its flow, without inspecting it.
final class StrategyThrewException extends RuntimeException {

  private final String handler;
  private final Throwable thrown;

  StrategyThrewException(String handler, Throwable thrown) {
    super(handler, null, false, false);
    this.handler = handler;
    this.thrown = thrown;
  }

  /// @param event index of the last event of the trace
  RunOutcome.Stopped outcome(String node, int event) {
    StrategyFailure stop = StrategyFailure.in(handler, 0, node, thrown, event);
    return new RunOutcome.Stopped(stop.reason(), handler, event, stop.message());
  }
}
