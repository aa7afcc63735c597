package dev.faultline.sim.cast;

import dev.faultline.sim.kit.AbstractEngine;

/// The former name of [AbstractEngine], kept for existing engines.
@Deprecated
public abstract class CastEngine extends AbstractEngine {

  protected CastEngine(int version, Casting... cast) {
    super(version, cast);
  }
}
