package dev.faultline.sim.search;

import dev.faultline.sim.Strategy;
import java.util.function.Function;

/// A small model of an engine, which can be checked exhaustively with any strategy.
///
/// @param id such as `every-order`; used like a family id in `exercise.yaml`, so it must differ
///   from them. Its texts are `family.ID` and `family.ID.about` in the engine's bundle
/// @param made creates the model for a strategy
public record NamedModelCheckSpec(String id, Function<Strategy, ModelCheckTarget> made) {

  /// The model that runs `strategy`.
  public ModelCheckTarget of(Strategy strategy) {
    return made.apply(strategy);
  }
}
