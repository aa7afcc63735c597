package dev.faultline.sim;

import java.util.List;

/// The faults of a run, and the time at which they stop.
///
/// @param network its behavior until the faults stop
/// @param faults directed at single nodes and messages
/// @param healMicros from here on nothing is lost or duplicated, and every node is up unless it has
///   failed permanently; {@link #NEVER} if a visitor injects and heals faults manually
/// @param endMicros the run is over
public record FaultPlan(NetworkModel network, List<Fault> faults, long healMicros, long endMicros) {

  /// Twelve days: later than anything happens.
  public static final long NEVER = 1L << 40;

  public FaultPlan {
    faults = List.copyOf(faults);
    if (healMicros < 0 || endMicros <= healMicros) {
      throw new IllegalArgumentException(
          "a run that heals at " + healMicros + " us cannot end at " + endMicros + " us");
    }
  }

  /// A plan for manual fault injection, which never heals automatically.
  public static FaultPlan byHand(NetworkModel network, Fault... faults) {
    return new FaultPlan(network, List.of(faults), NEVER, NEVER + 1);
  }

  /// Whether the faults stop automatically. Liveness is checked only then.
  public boolean heals() {
    return healMicros < NEVER;
  }

  /// Whether there are no faults, and the network delivers every message once, in order and within
  /// `maxDelayMicros`.
  public boolean isFaultFree(long maxDelayMicros) {
    return faults.isEmpty()
        && network.maxDelayMicros() <= maxDelayMicros
        && network.equals(NetworkModel.calm(network.minDelayMicros(), network.maxDelayMicros()));
  }

  /// The same with other faults directed at nodes and messages.
  public FaultPlan with(List<Fault> others) {
    return new FaultPlan(network, others, healMicros, endMicros);
  }
}
