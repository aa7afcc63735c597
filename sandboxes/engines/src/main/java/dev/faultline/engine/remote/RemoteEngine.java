package dev.faultline.engine.remote;

import dev.faultline.sim.kit.AbstractEngine;

/// The engine `remote`: remote calls.
public final class RemoteEngine extends AbstractEngine {

  private static final int VERSION = 3;

  public RemoteEngine() {
    super(VERSION);
  }
}
