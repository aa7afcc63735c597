package dev.faultline.sim.flow;

import dev.faultline.sim.RunListener;

/// A listener that also follows traffic simulations, which report no events while they run.
public interface FlowListener extends RunListener {

  /// Called before `flow` starts.
  void begin(Flow flow);
}
