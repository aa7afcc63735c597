package dev.faultline.engine.traffic.calls;

import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.QueueingStationHealth;
import dev.faultline.sim.flow.TrafficScript;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The periods in which each replica is unhealthy, which no policy can see. A replica counts as
/// unhealthy until its backlog has drained; in a traffic spike all do.
final class ReplicaHealthHistory {

  /// The time that a policy has to notice that a replica has recovered.
  static final long GRACE_MICROS = 3 * Flow.SECOND;

  /// A full queue drains within this time, at the loads of the exercises.
  private static final long SETTLING_MICROS = 500 * Flow.MILLI;

  /// @param replicaBits the affected replicas
  /// @param healthyMicros when its effects have ended
  private record FaultPeriod(FlowFault fault, int replicaBits, long healthyMicros) {}

  private final List<FaultPeriod> periods = new ArrayList<>();

  ReplicaHealthHistory(TrafficScript script) {
    int replicas = script.get(ServiceChainSimulation.REPLICAS);
    for (FlowFault fault : script.faults()) {
      if (fault.target() <= replicas) {
        int bits =
            fault.target() == ServiceChainSimulation.ALL
                ? (1 << replicas) - 1
                : 1 << (fault.target() - 1);
        int slowness = fault.kind().equals(QueueingStationHealth.SLOW.id()) ? fault.amount() : 0;
        long healthy =
            fault.untilMicros()
                + slowness * ServiceChainSimulation.MAX_WORK_MICROS
                + SETTLING_MICROS;
        periods.add(new FaultPeriod(fault, bits, healthy));
      }
    }
    periods.sort(Comparator.comparingInt(period -> period.fault().fromMillis()));
  }

  /// The number of replicas that were unhealthy between the grace period before `call` and its
  /// deadline.
  int unhealthyAround(SimulatedServiceCall call) {
    int bits = 0;
    for (FaultPeriod period : periods) {
      if (period.fault().fromMicros() <= call.deadlineMicros()
          && call.arrivedMicros() < period.healthyMicros() + GRACE_MICROS) {
        bits |= period.replicaBits();
      }
    }
    return Integer.bitCount(bits);
  }

  /// Whether a fault began or ended near `call`. Many attempts can fail in the same instant then,
  /// more than a sound budget has retries for.
  boolean changesNear(SimulatedServiceCall call) {
    for (FaultPeriod period : periods) {
      if (isNear(call, period.fault().fromMicros()) || isNear(call, period.fault().untilMicros())) {
        return true;
      }
    }
    return false;
  }

  /// The end of the first grace period after `micros` in which all replicas are healthy.
  long recoveredAfter(long micros) {
    long since = micros;
    for (FaultPeriod period : periods) {
      if (period.fault().fromMicros() <= since + GRACE_MICROS) {
        since = Math.max(since, period.healthyMicros());
      }
    }
    return since + GRACE_MICROS;
  }

  private static boolean isNear(SimulatedServiceCall call, long micros) {
    return call.arrivedMicros() - SETTLING_MICROS <= micros && micros <= call.deadlineMicros();
  }
}
