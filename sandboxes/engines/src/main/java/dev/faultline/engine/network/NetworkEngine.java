package dev.faultline.engine.network;

import dev.faultline.sim.kit.AbstractEngine;

/// The engine `network`: name resolution and transport.
public final class NetworkEngine extends AbstractEngine {

  private static final int VERSION = 2;

  public NetworkEngine() {
    super(VERSION);
  }
}
