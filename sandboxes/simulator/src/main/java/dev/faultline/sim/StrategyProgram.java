package dev.faultline.sim;

import dev.faultline.api.NodeProgram;

/// A node program that runs a learner's strategy, and remembers which callback it called last.
public interface StrategyProgram extends NodeProgram {

  /// The callback that was called last, such as `onPrepare`.
  String handler();
}
