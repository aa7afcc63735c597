package dev.faultline.sim.search.checker;

import dev.faultline.sim.search.ModelCheckResult;

/// The remaining budget of a search, in metered steps of the programs under test; the search's own
/// work for them is charged in the same unit. So no program can keep it busy for long, whatever it
/// sends or keeps, and it ends at the same place on every machine.
final class ModelCheckStepBudget {

  private long left;

  ModelCheckStepBudget(long steps) {
    left = steps;
  }

  long left() {
    return left;
  }

  /// Spends steps.
  ///
  /// @throws SearchLimitException if the budget is exhausted
  void spend(long steps) {
    left -= steps;
    if (left < 0) {
      throw new SearchLimitException(ModelCheckResult.Bound.STEPS);
    }
  }
}
