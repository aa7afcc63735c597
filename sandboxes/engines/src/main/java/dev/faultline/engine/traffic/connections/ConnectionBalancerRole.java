package dev.faultline.engine.traffic.connections;

import dev.faultline.engine.traffic.api.ConnectionBalancer;
import dev.faultline.sim.PlanCheck;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Sentence;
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

/// The role `connections`: a [ConnectionBalancer] in front of servers that come and go.
public final class ConnectionBalancerRole implements FlowRole<ConnectionBalancer> {

  private static final List<Opening> PRESETS =
      List.of(
          new Opening(
              "one-server-leaves",
              TrafficScript.read("down.2.1.3000.7500"),
              List.of("hash-modulo", "hash-ring"),
              List.of()),
          new Opening(
              "balancer-replaced",
              TrafficScript.read("takeover.0.1.3000.7500"),
              List.of("connection-table", "rendezvous"),
              List.of()),
          new Opening(
              "maintenance-night",
              TrafficScript.read("servers.6_load.30"),
              List.of("rendezvous"),
              TrafficScript.read(
                      "down.0.1.1000.2000_down.1.1.2000.4000_down.2.1.3500.1000_down.3.1.5000.3000_down.4.1.5500.1000_down.5.1.7000.2000_takeover.0.1.4000.3000")
                  .faults()));

  @Override
  public String id() {
    return "connections";
  }

  @Override
  public int position() {
    return 2;
  }

  @Override
  public Class<ConnectionBalancer> strategy() {
    return ConnectionBalancer.class;
  }

  @Override
  public ConnectionBalancer plain() {
    return new PlainConnectionBalancer();
  }

  @Override
  public List<PropertyDefinition> properties() {
    return List.of(ConnectionBalancerProperty.values());
  }

  @Override
  public List<Family> families() {
    return List.of(ConnectionBalancerScenarioFamily.values());
  }

  @Override
  public TrafficScript storm(SeededRandom random, boolean isExtended) {
    return ConnectionBalancerScriptGenerator.draw(random, isExtended);
  }

  @Override
  public List<PlanCheck> planChecks() {
    return List.of(
        TrafficScriptChecks.between(
            "the total weight",
            0,
            ConnectionBalancerServerPool.MAX_TOTAL_WEIGHT,
            script -> new ConnectionBalancerServerPool(script).maxTotalWeight()),
        TrafficScriptChecks.between(
            "the number of changes of the list",
            0,
            ConnectionBalancerServerPool.MAX_CHANGES,
            script -> new ConnectionBalancerServerPool(script).changes()));
  }

  @Override
  public List<FlowParameter> dials() {
    return List.of(
        ConnectionBalancerServerPool.SERVERS,
        ConnectionBalancerServerPool.LOAD,
        ConnectionBalancerServerPool.SHARED_ADDRESS,
        ConnectionBalancerServerPool.HEAVY,
        ConnectionBalancerServerPool.SECONDS);
  }

  @Override
  public List<FlowFault.Kind> faultKinds() {
    return List.of(
        QueueingStationHealth.DOWN,
        ConnectionBalancerServerPool.REWEIGHT,
        ConnectionBalancerServerPool.TAKEOVER,
        QueueingStationHealth.SLOW);
  }

  @Override
  public List<String> targets(TrafficScript script, FlowFault.Kind kind) {
    return kind.equals(ConnectionBalancerServerPool.TAKEOVER)
        ? List.of("@station.balancer")
        : IntStream.rangeClosed(1, script.get(ConnectionBalancerServerPool.SERVERS))
            .mapToObj(String::valueOf)
            .toList();
  }

  @Override
  public List<Policy<ConnectionBalancer>> policies() {
    return ConnectionBalancerPolicies.all(this::plain);
  }

  @Override
  public List<Opening> openings() {
    return PRESETS;
  }

  @Override
  public int millis(TrafficScript script) {
    return script.get(ConnectionBalancerServerPool.SECONDS) * 1_000;
  }

  @Override
  public void play(Flow flow, Supplier<ConnectionBalancer> strategies) {
    new ConnectionBalancerSimulation(flow, strategies).run();
  }

  @Override
  public Sentence says(TrafficScript script) {
    ConnectionBalancerServerPool pool = new ConnectionBalancerServerPool(script);
    return Sentence.of(
        "world.connections",
        IntStream.range(0, pool.servers()).mapToObj(pool::baseWeight).toList(),
        ConnectionBalancerServerPool.CONNECTIONS,
        script.get(ConnectionBalancerServerPool.SHARED_ADDRESS),
        Math.round(pool.perSecond()));
  }
}
