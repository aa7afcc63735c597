package dev.faultline.sim;

/// The interface through which an [Engine] reaches the simulator. The implementation depends on
/// this package, so it is loaded by name, as engines are; a direct call would be a package cycle.
public interface Simulator {

  /// The only implementation.
  Simulator INSTANCE = load("dev.faultline.sim.scheduler.DiscreteEventSimulator");

  /// Runs `spec` once with the nodes and the monitor that `engine` creates for it.
  RunResult run(Engine engine, RunSpec spec, Strategy strategy, RunOptions options);

  private static Simulator load(String className) {
    try {
      return Class.forName(className).asSubclass(Simulator.class).getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot load the simulator " + className, e);
    }
  }
}
