package dev.faultline.sim.search.checker;

import dev.faultline.sim.search.CustomModelChecker;
import dev.faultline.sim.search.ModelCheckLimits;
import dev.faultline.sim.search.ModelCheckResult;
import dev.faultline.sim.search.ModelCheckSpec;
import dev.faultline.sim.search.ModelCheckTarget;

/// Searches all interleavings of a small model breadth first, and either confirms every invariant
/// or returns a shortest path to a violation.
///
/// Single-threaded and deterministic: the same model and limits give the same result on every
/// machine.
public final class ModelChecker {

  private final ModelCheckTarget target;
  private final ModelCheckLimits limits;

  public ModelChecker(ModelCheckTarget target, ModelCheckLimits limits) {
    this.target = target;
    this.limits = limits;
  }

  /// Searches every state.
  public ModelCheckResult explore() {
    return switch (target) {
      case ModelCheckSpec model -> new BreadthFirstStateSearch(model, limits).search();
      case CustomModelChecker custom -> custom.check(limits);
    };
  }
}
