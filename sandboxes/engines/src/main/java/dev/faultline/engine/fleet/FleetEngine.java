package dev.faultline.engine.fleet;

import dev.faultline.sim.kit.AbstractEngine;

/// The engine `fleet`: service instances, and the registries and proxies that connect them.
public final class FleetEngine extends AbstractEngine {

  private static final int VERSION = 2;

  public FleetEngine() {
    super(VERSION);
  }
}
