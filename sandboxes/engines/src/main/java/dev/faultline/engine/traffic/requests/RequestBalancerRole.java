package dev.faultline.engine.traffic.requests;

import dev.faultline.engine.traffic.api.RequestBalancer;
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
import java.util.stream.IntStream;

/// The role `requests`: a [RequestBalancer] in front of servers that differ in size, fail, join and
/// leave.
public final class RequestBalancerRole implements FlowRole<RequestBalancer> {

  private static final List<Opening> PRESETS =
      List.of(
          panel("one-slow-server", "slow.2.10.2000.6000", "round-robin", "least-connections"),
          panel(
              "herd",
              "servers.8_balancers.20_staleness.500",
              "least-connections",
              "random-choices"),
          panel("black-hole", "errors.2.100.2000.6000", "least-connections", "wary-choices"),
          panel(
              "large-and-small",
              "server-workers.2_large-servers.1_large-factor.8",
              "round-robin",
              "weighted-random"),
          panel(
              "day-and-night",
              "load.80_rhythm.2_autoscaling.100_seconds.20",
              "random-server",
              "random-choices"),
          puzzle(
              "slow-spells",
              "load.50_seconds.20",
              "slow.1.20.1000.1000_slow.3.20.1000.1000_slow.1.20.2000.1000_slow.1.20.5000.1000_slow.3.20.5000.1000_slow.1.20.9000.1000_slow.3.2.9000.1000"),
          puzzle(
              "eight-servers",
              "load.50_servers.8",
              "errors.0.100.0.2000_errors.2.100.2000.7000_slow.3.3.2000.7000_down.4.1.2000.7000_errors.5.100.3000.6000_errors.7.100.9000.1000"));

  @Override
  public String id() {
    return "requests";
  }

  @Override
  public int position() {
    return 3;
  }

  @Override
  public Class<RequestBalancer> strategy() {
    return RequestBalancer.class;
  }

  @Override
  public RequestBalancer plain() {
    return new PlainRequestBalancer();
  }

  @Override
  public List<PropertyDefinition> properties() {
    return List.of(RequestBalancerProperty.values());
  }

  @Override
  public List<Family> families() {
    return List.of(RequestBalancerScenarioFamily.values());
  }

  @Override
  public TrafficScript storm(SeededRandom random, boolean isExtended) {
    return RequestBalancerScriptGenerator.draw(random, isExtended);
  }

  @Override
  public LimitScenarios limits() {
    return RequestBalancerLimits.scenarios();
  }

  @Override
  public List<PlanCheck> planChecks() {
    return List.of(
        TrafficScriptChecks.that(
            "servers, balancers and load are in the ranges of the task",
            script -> new RequestBalancerServerPool(script).isWithinTaskLimits()));
  }

  @Override
  public List<FlowParameter> dials() {
    return List.of(
        RequestBalancerServerPool.LOAD,
        RequestBalancerServerPool.SERVERS,
        RequestBalancerServerPool.STALENESS,
        RequestBalancerServerPool.BALANCERS,
        RequestBalancerServerPool.PATTERN,
        RequestBalancerServerPool.SCALING,
        RequestBalancerServerPool.WORKERS,
        RequestBalancerServerPool.LARGE,
        RequestBalancerServerPool.FACTOR,
        RequestBalancerServerPool.SECONDS);
  }

  @Override
  public List<FlowFault.Kind> faultKinds() {
    return List.of(
        QueueingStationHealth.SLOW,
        QueueingStationHealth.ERRORS,
        QueueingStationHealth.HANG,
        QueueingStationHealth.DOWN);
  }

  @Override
  public List<String> targets(TrafficScript script, FlowFault.Kind kind) {
    return IntStream.rangeClosed(1, script.get(RequestBalancerServerPool.SERVERS))
        .mapToObj(String::valueOf)
        .toList();
  }

  @Override
  public List<Policy<RequestBalancer>> policies() {
    return RequestBalancerPolicies.all(this::plain);
  }

  @Override
  public List<Opening> openings() {
    return PRESETS;
  }

  @Override
  public int millis(TrafficScript script) {
    return script.get(RequestBalancerServerPool.SECONDS) * 1_000;
  }

  @Override
  public void play(Flow flow, Supplier<RequestBalancer> strategies) {
    RequestBalancerServerPool pool = new RequestBalancerServerPool(flow.script());
    if (!new RequestBalancerSimulation(flow).run(strategies) || !pool.isWithinTaskLimits()) {
      return;
    }
    if (pool.isTolerable()) {
      ErrorAndTailLatencyCheck check = new ErrorAndTailLatencyCheck(flow);
      check.errors().or(check::tail).ifPresent(flow::broke);
    }
    new ServerStarvationCheck(flow).first().ifPresent(flow::broke);
  }

  @Override
  public Sentence says(TrafficScript script) {
    RequestBalancerServerPool pool = new RequestBalancerServerPool(script);
    return Sentence.of(
        pool.staleMicros() == 0 ? "world.requests.fresh" : "world.requests.stale",
        IntStream.range(0, pool.servers()).mapToObj(pool::workers).toList(),
        Math.round(pool.perSecond()),
        "@dial.rhythm." + script.get(RequestBalancerServerPool.PATTERN),
        script.get(RequestBalancerServerPool.BALANCERS),
        script.get(RequestBalancerServerPool.STALENESS));
  }

  private static Opening panel(String id, String script, String left, String right) {
    return new Opening(id, TrafficScript.read(script), List.of(left, right), List.of());
  }

  private static Opening puzzle(String id, String script, String faults) {
    return new Opening(
        id,
        TrafficScript.read(script),
        List.of("wary-choices"),
        TrafficScript.read(faults).faults());
  }
}
