package dev.faultline.sim.cast;

import dev.faultline.sim.kit.StrategyAdapter;

/// The former name of [StrategyAdapter], kept for existing engines.
@Deprecated
public abstract class Host extends StrategyAdapter {

  protected final void calls(String callback) {
    beforeCallback(callback);
  }
}
