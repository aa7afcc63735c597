package dev.faultline.sim.search.checker;

import dev.faultline.sim.search.ModelCheckResult;

/// A limit was reached, so the search ends undecided. Only the search throws it, possibly through a
/// program's callback.
final class SearchLimitException extends RuntimeException {

  private final ModelCheckResult.Bound bound;

  SearchLimitException(ModelCheckResult.Bound bound) {
    super(bound.name(), null, false, false);
    this.bound = bound;
  }

  ModelCheckResult.Bound bound() {
    return bound;
  }
}
