package dev.faultline.engine.traffic.breaker;

import dev.faultline.engine.traffic.api.CircuitBreaker;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.flow.CallOutcome;
import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.FlowRequest;
import dev.faultline.sim.flow.FlowViolation;
import dev.faultline.sim.flow.RequestStatistics;
import dev.faultline.sim.flow.TrafficScript;
import java.util.List;

/// Compares the goodput after each outage with that of a breaker that knows its service's health.
final class GoodputRecoveryCheck {

  private static final long GRACE_MICROS = 4 * Flow.SECOND;
  private static final int FLOOR_PERCENT = 95;
  private static final int SLACK_REQUESTS = 10;

  /// With fewer requests a second there are too few to probe with, and with more the shop is
  /// overloaded.
  private static final int MIN_RATE = 20;

  private static final int MAX_RATE = 500;

  private GoodputRecoveryCheck() {}

  /// Checks a finished flow. The full shop is exempt, because its breakers depend on each other.
  static void check(Flow flow) {
    TrafficScript script = flow.script();
    int rate = script.get(CircuitBreakerSimulation.RATE);
    int peak =
        rate
            * script.faults().stream()
                .filter(it -> is(it, CircuitBreakerSimulation.SALE))
                .mapToInt(FlowFault::amount)
                .max()
                .orElse(1);
    if (CircuitBreakerSimulation.isFullShop(script) || rate < MIN_RATE || peak > MAX_RATE) {
      return;
    }
    List<FlowFault> outages =
        script.faults().stream()
            .filter(it ->
                it.target() == 0
                    && !is(it, CircuitBreakerSimulation.SALE)
                    && !is(it, CircuitBreakerSimulation.BAD_REQUESTS))
            .toList();
    for (FlowFault outage : outages) {
      long next =
          outages.stream()
              .filter(it -> it.untilMicros() > outage.untilMicros())
              .mapToLong(FlowFault::fromMicros)
              .reduce(flow.endMicros(), Math::min);
      // Requests just before the next fault or the end of the run may be affected by it.
      check(flow, outage.untilMicros() + GRACE_MICROS, next - CircuitBreaker.SLOW_MICROS);
    }
  }

  private static void check(Flow flow, long fromMicros, long untilMicros) {
    List<FlowRequest> requests = between(flow, fromMicros, untilMicros);
    int served = RequestStatistics.of(requests).served();
    if (flow.failure() != null || served >= floor(requests.size())) {
      return;
    }
    Flow baseline = flow.twin();
    CircuitBreakerSimulation.build(baseline, CircuitBreakerGuard::oracle);
    baseline.run();
    int best = RequestStatistics.of(between(baseline, fromMicros, untilMicros)).served();
    if (served < floor(best)) {
      Sentence message =
          Sentence.of(
              "breaker.late",
              Flow.seconds(fromMicros - GRACE_MICROS),
              Flow.seconds(fromMicros),
              Flow.seconds(untilMicros),
              served,
              best,
              floor(best));
      List<FlowRequest> affected =
          requests.stream().filter(it -> it.fate() != CallOutcome.SERVED).toList();
      flow.broke(
          new FlowViolation(CircuitBreakerProperty.RECONNECTS, fromMicros, message, affected));
    }
  }

  private static boolean is(FlowFault fault, FlowFault.Kind kind) {
    return fault.kind().equals(kind.id());
  }

  private static List<FlowRequest> between(Flow flow, long fromMicros, long untilMicros) {
    return flow.requests().stream()
        .filter(it -> fromMicros <= it.arrivedMicros() && it.arrivedMicros() < untilMicros)
        .toList();
  }

  private static int floor(int best) {
    return best * FLOOR_PERCENT / 100 - SLACK_REQUESTS;
  }
}
