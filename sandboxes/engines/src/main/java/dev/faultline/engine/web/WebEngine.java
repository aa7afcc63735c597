package dev.faultline.engine.web;

import dev.faultline.engine.web.world.WebCluster;
import dev.faultline.engine.web.world.WebCommand;
import dev.faultline.sim.PanelControls;
import dev.faultline.sim.kit.AbstractEngine;

/// The engine `web`: HTTP APIs and their security.
public final class WebEngine extends AbstractEngine {

  private static final int VERSION = 2;

  public WebEngine() {
    super(VERSION);
  }

  @Override
  public PanelControls controls(String role) {
    return PanelControls.HTTP;
  }

  @Override
  public boolean acceptsTypedRequest(int node, String text) {
    return node == WebCluster.VISITOR && WebCommand.isTyped(text);
  }
}
