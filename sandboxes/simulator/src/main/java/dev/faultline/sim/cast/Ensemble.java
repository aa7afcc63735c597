package dev.faultline.sim.cast;

import dev.faultline.api.NodeProgram;
import dev.faultline.api.Payload;
import dev.faultline.sim.Monitor;
import dev.faultline.sim.Scene;
import dev.faultline.sim.kit.ClusterBuilder;
import java.util.function.Function;
import java.util.function.Supplier;

/// The former name of [ClusterBuilder], kept for existing engines.
@Deprecated
public final class Ensemble extends ClusterBuilder implements Scene {

  public Ensemble(Monitor monitor, Function<String, Payload> request) {
    super(monitor, request);
  }

  @Override
  public Ensemble with(String name, Supplier<NodeProgram> program) {
    super.with(name, program);
    return this;
  }

  @Override
  public Ensemble testing(String name, Supplier<NodeProgram> program) {
    super.testing(name, program);
    return this;
  }
}
