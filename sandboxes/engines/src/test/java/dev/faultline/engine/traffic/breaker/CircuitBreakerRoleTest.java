package dev.faultline.engine.traffic.breaker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.traffic.api.CircuitBreaker;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.flow.CallOutcome;
import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.FlowEngine;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.FlowParameter;
import dev.faultline.sim.flow.FlowRecording;
import dev.faultline.sim.flow.FlowViolation;
import dev.faultline.sim.flow.PoissonArrivals;
import dev.faultline.sim.flow.TrafficScript;
import java.util.List;
import org.junit.jupiter.api.Test;

class CircuitBreakerRoleTest {

  private static final CircuitBreakerRole ROLE = new CircuitBreakerRole();
  private static final FlowEngine ENGINE = (FlowEngine) Engines.named("traffic");
  private static final Strategy NONE = () -> new FixedStateBreaker(() -> true);
  private static final String SHOP = "whole-shop.1_shoppers.100_";
  private static final String OUTAGE = "down.0.1.1000.5000";

  /// Opens after ten consecutive errors, and stays open.
  private static final class StreakBreaker implements CircuitBreaker {
    private int streak;

    @Override
    public boolean allow(long nowMicros) {
      return streak < 10;
    }

    @Override
    public void onResult(long nowMicros, long tookMicros, Result result) {
      streak = result == Result.OK ? 0 : streak + 1;
    }
  }

  @Test
  void referencePassesFamiliesAndFuzzedScripts() {
    SeededRandom random = SeededRandom.stream(1, RandomStreamName.of("test"));
    for (CircuitBreakerScenarioFamily family : CircuitBreakerScenarioFamily.values()) {
      assertThat(simulate(family.script(random).text(), ROLE::plain).failure()).isEmpty();
      assertThat(simulate(ROLE.storm(random, false).text(), ROLE::plain).failure()).isEmpty();
    }
  }

  @Test
  void eachRuleRejectsItsMistake() {
    assertThat(violatedProperty(OUTAGE, NONE)).isEqualTo("opens");
    assertThat(violatedProperty(OUTAGE, breaker(4, 1_000))).isEqualTo("refuses-for-cause");
    assertThat(violatedProperty(OUTAGE, breaker(10, 100))).isEqualTo("few-probes");
    assertThat(violatedProperty(OUTAGE, breaker(10, 5_000))).isEqualTo("probes-again");
  }

  @Test
  void periodicErrorsExposeABreakerThatCountsOnlyStreaks() {
    String nineOfTenFail = "seconds.60_periodic-errors.0.10.1000.50000";

    assertThat(violatedProperty(nineOfTenFail, StreakBreaker::new)).isEqualTo("opens");
    assertThat(simulate(nineOfTenFail, ROLE::plain).failure()).isEmpty();
  }

  @Test
  void goodputCheckRejectsSlowRecovery() {
    Flow flow = new Flow(TrafficScript.read(OUTAGE), 15 * Flow.SECOND, false);
    PoissonArrivals.start(
        flow,
        _ -> CircuitBreakerSimulation.RATE.usual(),
        request -> request.end(CallOutcome.DEGRADED));
    flow.run();

    GoodputRecoveryCheck.check(flow);

    assertThat(flow.failure())
        .extracting(FlowViolation::property)
        .isEqualTo(CircuitBreakerProperty.RECONNECTS);
  }

  @Test
  void breakerThatThrowsStopsItsRun() {
    FlowRecording recording =
        simulate("", () -> new FixedStateBreaker(() -> List.<Boolean>of().getFirst()));

    assertThat(recording.failure().orElseThrow().property()).isEmpty();
  }

  @Test
  void extremeParametersProduceRecordings() {
    for (FlowParameter parameter : ROLE.dials()) {
      for (int value : List.of(parameter.stops().getFirst(), parameter.stops().getLast())) {
        TrafficScript script = TrafficScript.read("seconds.5_shoppers.5").with(parameter, value);

        assertThat(simulate(script.text(), ROLE::plain).frames()).isNotEmpty();
      }
    }
  }

  @Test
  void referencePassesEveryFaultAtEveryTarget() {
    for (FlowFault.Kind kind : ROLE.faultKinds()) {
      for (int target = 0; target <= CircuitBreakerSimulation.TARGETS.size(); target++) {
        FlowFault fault = kind.strikes(target, kind.amount().stops().getLast(), 0, 3_000);

        assertThat(
                simulate("whole-shop.1_seconds.5_shoppers.30_" + fault.word(), ROLE::plain)
                    .failure())
            .isEmpty();
      }
    }
  }

  @Test
  void errorsOnlyBreakerDoesNotHelpWithSlowCalls() {
    String slow = "slow.0.18.3000.8000";

    assertThat(lost(slow, ROLE.policies().getLast().strategy(TrafficScript.CALM)))
        .isPositive()
        .isEqualTo(lost(slow, NONE));
  }

  @Test
  void reviewsOutageLosesNoRequest() {
    assertThat(lost("down.0.1.3000.8000", NONE)).isZero();
    assertThat(lost("down.0.1.3000.8000", ROLE::plain)).isZero();
  }

  @Test
  void breakerProlongsAnOutageOfPayment() {
    assertThat(lost("down.4.1.3000.8000", ROLE::plain))
        .isGreaterThan(lost("down.4.1.3000.8000", NONE));
  }

  private static Strategy breaker(int badToOpen, int pauseMillis) {
    return () -> new PlainBreaker(badToOpen, pauseMillis * Flow.MILLI, CircuitBreaker.SLOW_MICROS);
  }

  private static int lost(String fault, Strategy strategy) {
    return simulate(SHOP + fault, strategy).totals().lost();
  }

  private static String violatedProperty(String script, Strategy strategy) {
    return simulate(script, strategy).failure().orElseThrow().property();
  }

  private static FlowRecording simulate(String script, Strategy strategy) {
    return ENGINE.record(ROLE.id(), TrafficScript.read(script), strategy);
  }
}
