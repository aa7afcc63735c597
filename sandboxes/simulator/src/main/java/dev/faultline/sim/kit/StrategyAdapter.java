package dev.faultline.sim.kit;

import dev.faultline.api.Context;
import dev.faultline.api.Payload;
import dev.faultline.sim.StrategyProgram;
import dev.faultline.sim.metering.CodeProbes;

/// The base class of node programs that run a learner's strategy; it records which callback it
/// called last. By default it does nothing at startup and ignores timers.
public abstract class StrategyAdapter implements StrategyProgram {

  private String handler = "constructor";

  @Override
  public final String handler() {
    return handler;
  }

  /// The strategy's callback of that name is called next.
  protected final void beforeCallback(String callback) {
    handler = callback;
    CodeProbes.beginCallback();
  }

  @Override
  public void start(Context context) {}

  @Override
  public void onTimer(Payload tag, Context context) {}
}
