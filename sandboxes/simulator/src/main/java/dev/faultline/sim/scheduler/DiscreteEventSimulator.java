package dev.faultline.sim.scheduler;

import dev.faultline.sim.Cluster;
import dev.faultline.sim.Engine;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Simulator;
import dev.faultline.sim.Strategy;

/// The implementation of [Simulator], which runs a [Simulation] on the calling thread.
public final class DiscreteEventSimulator implements Simulator {

  @Override
  public RunResult run(Engine engine, RunSpec spec, Strategy strategy, RunOptions options) {
    return run(engine, spec, engine.cluster(spec.role(), spec.plan(), strategy), options);
  }

  /// Runs a cluster that the engine has already created.
  public static RunResult run(Engine engine, RunSpec spec, Cluster cluster, RunOptions options) {
    return run(engine, spec, cluster, options, FaultPolicy.NONE);
  }

  /// The same with a policy for its faults.
  public static RunResult run(
      Engine engine, RunSpec spec, Cluster cluster, RunOptions options, FaultPolicy policy) {
    return new ClusterRunner(engine, spec, cluster, options).run(policy);
  }
}
