package dev.faultline.sim.search.checker;

import dev.faultline.sim.search.ModelCheckResult;

/// The remaining memory budget of a search, in eight-byte words. Counted, so that a search ends at
/// the same place on every machine, and leaves memory for the programs.
final class ModelCheckMemoryBudget {

  private long left;

  ModelCheckMemoryBudget(long words) {
    left = words;
  }

  /// Reserves memory for stored data.
  ///
  /// @throws SearchLimitException if the budget is exhausted
  void reserve(int words) {
    left -= words;
    if (left < 0) {
      throw new SearchLimitException(ModelCheckResult.Bound.MEMORY);
    }
  }
}
