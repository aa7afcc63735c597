package dev.faultline.engine.traffic.breaker;

import dev.faultline.engine.traffic.api.CircuitBreaker;
import dev.faultline.sim.PlanCheck;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.adversary.LimitScenarios;
import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.FlowParameter;
import dev.faultline.sim.flow.FlowRole;
import dev.faultline.sim.flow.QueueingStationHealth;
import dev.faultline.sim.flow.TrafficScript;
import dev.faultline.sim.flow.TrafficScriptChecks;
import dev.faultline.sim.kit.PropertyDefinition;
import java.util.List;
import java.util.function.Supplier;

/// The role `breaker`: a [CircuitBreaker] in front of each service that another one depends on.
public final class CircuitBreakerRole implements FlowRole<CircuitBreaker> {

  private static final FlowParameter BAD_TO_OPEN = FlowParameter.between("bad-to-open", 10, 1, 20);
  private static final FlowParameter PAUSE =
      FlowParameter.of("open-millis", 1_000, 10, 100, 500, 1_000, 2_000, 5_000, 10_000);
  private static final String NONE = "no-breaker";
  private static final String BREAKER = "circuit-breaker";
  private static final String ERRORS_ONLY = "errors-only-breaker";

  @Override
  public String id() {
    return "breaker";
  }

  @Override
  public int position() {
    return 1;
  }

  @Override
  public Class<CircuitBreaker> strategy() {
    return CircuitBreaker.class;
  }

  @Override
  public CircuitBreaker plain() {
    return breaker(TrafficScript.CALM, CircuitBreaker.SLOW_MICROS);
  }

  @Override
  public List<PropertyDefinition> properties() {
    return List.of(CircuitBreakerProperty.values());
  }

  @Override
  public List<Family> families() {
    return List.of(CircuitBreakerScenarioFamily.values());
  }

  @Override
  public TrafficScript storm(SeededRandom random, boolean isExtended) {
    return CircuitBreakerScriptGenerator.script(random, isExtended);
  }

  @Override
  public LimitScenarios limits() {
    return CircuitBreakerLimits.scenarios();
  }

  @Override
  public List<PlanCheck> planChecks() {
    return List.of(
        TrafficScriptChecks.parameter(CircuitBreakerSimulation.FULL_SHOP, 0, 0),
        TrafficScriptChecks.between(
            "the peak number of calls a second",
            2,
            400,
            script ->
                (long) script.get(CircuitBreakerSimulation.RATE)
                    * TrafficScriptChecks.maxAmount(script, CircuitBreakerSimulation.SALE, 1)));
  }

  @Override
  public List<FlowParameter> dials() {
    return List.of(
        CircuitBreakerSimulation.RATE,
        CircuitBreakerSimulation.FULL_SHOP,
        CircuitBreakerSimulation.REVIEW_MILLIS,
        CircuitBreakerSimulation.SECONDS);
  }

  @Override
  public List<FlowFault.Kind> faultKinds() {
    return List.of(
        QueueingStationHealth.SLOW,
        QueueingStationHealth.DOWN,
        QueueingStationHealth.HANG,
        QueueingStationHealth.ERRORS,
        CircuitBreakerSimulation.PERIODIC_ERRORS,
        CircuitBreakerSimulation.BAD_REQUESTS,
        CircuitBreakerSimulation.UNREPORTED,
        CircuitBreakerSimulation.SALE);
  }

  @Override
  public List<String> targets(TrafficScript script, FlowFault.Kind kind) {
    if (kind.equals(CircuitBreakerSimulation.SALE)) {
      return List.of("@station.users");
    }
    boolean needsBreaker =
        kind.equals(CircuitBreakerSimulation.BAD_REQUESTS)
            || kind.equals(CircuitBreakerSimulation.PERIODIC_ERRORS)
            || kind.equals(CircuitBreakerSimulation.UNREPORTED);
    return CircuitBreakerSimulation.targets(script).stream()
        .takeWhile(it -> !needsBreaker || it.column > ShopMicroservice.PRODUCT.column)
        .map(it -> "@" + it.key())
        .toList();
  }

  @Override
  public List<Policy<CircuitBreaker>> policies() {
    List<FlowParameter> parameters = List.of(BAD_TO_OPEN, PAUSE);
    return List.of(
        new Policy<>(NONE, List.of(), _ -> new FixedStateBreaker(() -> true)),
        new Policy<>(BREAKER, parameters, it -> breaker(it, CircuitBreaker.SLOW_MICROS)),
        new Policy<>(ERRORS_ONLY, parameters, it -> breaker(it, Long.MAX_VALUE)));
  }

  @Override
  public List<Opening> openings() {
    TrafficScript slow = TrafficScript.read("whole-shop.1_shoppers.100_slow.0.18.3000.8000");
    TrafficScript flaps =
        TrafficScript.read(
            "wrong-requests.0.100.1000.2000_down.0.1.2000.60_down.0.1.4000.1500"
                + "_sale.0.3.6000.2000_errors.0.5.7000.2000_slow.0.3.8000.2000_errors.0.5.12000.2000");
    TrafficScript waits =
        TrafficScript.read(
            "unreported.0.100.1000.2000_wrong-requests.0.100.2000.2000_slow.0.3.4000.2000"
                + "_hang.0.1.5000.2000_unreported.0.100.7000.2000_sale.0.3.8000.2000_down.0.1.10000.2000");
    return List.of(
        new Opening("blast-radius", slow, List.of(NONE), List.of()),
        new Opening("slow-reviews", slow, List.of(NONE, BREAKER), List.of()),
        new Opening(
            "one-breaker", TrafficScript.read("down.0.1.3000.6000"), List.of(BREAKER), List.of()),
        new Opening("breaker-flaps", TrafficScript.CALM, List.of(BREAKER), flaps.faults()),
        new Opening("breaker-waits", TrafficScript.CALM, List.of(BREAKER), waits.faults()));
  }

  @Override
  public int millis(TrafficScript script) {
    return 1_000 * script.get(CircuitBreakerSimulation.SECONDS);
  }

  @Override
  public void play(Flow flow, Supplier<CircuitBreaker> strategies) {
    CircuitBreakerSimulation.build(flow, _ -> CircuitBreakerGuard.of(strategies.get()));
    if (flow.run()) {
      GoodputRecoveryCheck.check(flow);
    }
  }

  @Override
  public Sentence says(TrafficScript script) {
    return Sentence.of(
        CircuitBreakerSimulation.isFullShop(script) ? "breaker.whole" : "breaker.pair",
        script.get(CircuitBreakerSimulation.RATE),
        script.get(CircuitBreakerSimulation.REVIEW_MILLIS),
        script.get(CircuitBreakerSimulation.SECONDS));
  }

  private static CircuitBreaker breaker(TrafficScript settings, long slowMicros) {
    return new PlainBreaker(
        settings.get(BAD_TO_OPEN), settings.get(PAUSE) * Flow.MILLI, slowMicros);
  }
}
