package dev.faultline.sim;

/// A factory for instances of the code under test, which the engine calls once for each node and
/// again after each crash.
@FunctionalInterface
public interface Strategy {

  /// A new instance, of the role's strategy type.
  Object create();
}
