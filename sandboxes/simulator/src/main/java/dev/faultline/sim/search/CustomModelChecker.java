package dev.faultline.sim.search;

/// An engine's own model checker, for nodes that share state. Like `ModelChecker`, it must be
/// deterministic, return a shortest counterexample, and report *undecided* at a limit.
public non-sealed interface CustomModelChecker extends ModelCheckTarget {

  /// Searches every state, as far as `limits` allow.
  ModelCheckResult check(ModelCheckLimits limits);
}
