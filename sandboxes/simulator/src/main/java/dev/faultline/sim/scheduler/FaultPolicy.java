package dev.faultline.sim.scheduler;

/// An engine's part in executing the faults of one run: it chooses their targets, limits the
/// crashes, and observes the effects.
public interface FaultPolicy {
  /// Executes every fault as planned.
  FaultPolicy NONE = new FaultPolicy() {};

  /// Called before the run starts.
  default void begin(LiveCluster cluster) {}

  /// The node that a placeholder of a [dev.faultline.sim.Fault.Targeted] stands for now.
  default int resolve(int placeholder) {
    return 0;
  }

  /// Whether a planned crash of `node`, which is up, may happen now. Otherwise it is skipped.
  default boolean mayCrash(int node) {
    return true;
  }

  /// Whether a crash that is planned after an I/O step waits for the first put from that step on.
  default boolean aimsAtPuts() {
    return false;
  }
}
