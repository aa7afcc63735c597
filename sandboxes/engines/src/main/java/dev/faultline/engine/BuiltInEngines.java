package dev.faultline.engine;

/// Marks the jar of the built-in engines, so that it can be put on a child process's class path.
/// The engines themselves are found by name, with [dev.faultline.sim.Engines].
public final class BuiltInEngines {

  private BuiltInEngines() {}
}
