package dev.faultline.engine.traffic.calls;

import dev.faultline.engine.traffic.api.CallPolicy;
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

/// The role `calls`: a [CallPolicy] between a caller and the replicas of a service.
public final class CallPolicyRole implements FlowRole<CallPolicy> {

  @Override
  public String id() {
    return "calls";
  }

  @Override
  public int position() {
    return 4;
  }

  @Override
  public Class<CallPolicy> strategy() {
    return CallPolicy.class;
  }

  @Override
  public CallPolicy plain() {
    return PlainCalls.create();
  }

  @Override
  public List<PropertyDefinition> properties() {
    return List.of(CallPolicyProperty.values());
  }

  @Override
  public List<Family> families() {
    return List.of(CallPolicyScenarioFamily.values());
  }

  @Override
  public TrafficScript storm(SeededRandom random, boolean isExtended) {
    return CallPolicyScenarioFamily.fuzz(random, isExtended);
  }

  @Override
  public LimitScenarios limits() {
    return CallPolicyScenarioFamily.limits();
  }

  @Override
  public List<PlanCheck> planChecks() {
    return List.of(
        TrafficScriptChecks.parameter(ServiceChainSimulation.RATE, 30, 100),
        TrafficScriptChecks.parameter(ServiceChainSimulation.LEVELS, 1, 1),
        TrafficScriptChecks.parameter(ServiceChainSimulation.WORKERS, 16, 16),
        TrafficScriptChecks.between(
            "a rush in percent of the load",
            100,
            300,
            script -> TrafficScriptChecks.maxAmount(script, ServiceChainSimulation.SPIKE, 100)));
  }

  @Override
  public List<FlowParameter> dials() {
    return List.of(
        ServiceChainSimulation.RATE,
        ServiceChainSimulation.LEVELS,
        ServiceChainSimulation.KIND,
        ServiceChainSimulation.REPLICAS,
        ServiceChainSimulation.WORKERS,
        ServiceChainSimulation.SECONDS);
  }

  @Override
  public List<FlowFault.Kind> faultKinds() {
    return List.of(
        QueueingStationHealth.SLOW,
        QueueingStationHealth.ERRORS,
        QueueingStationHealth.DOWN,
        QueueingStationHealth.HANG,
        ServiceChainSimulation.SPIKE);
  }

  @Override
  public List<String> targets(TrafficScript script, FlowFault.Kind kind) {
    if (kind.equals(ServiceChainSimulation.SPIKE)) {
      return List.of("@station.calls.caller");
    }
    return IntStream.rangeClosed(
            ServiceChainSimulation.ALL, script.get(ServiceChainSimulation.REPLICAS))
        .mapToObj(target -> "@calls.target." + target)
        .toList();
  }

  @Override
  public List<Policy<CallPolicy>> policies() {
    return CallPolicyPresets.policies();
  }

  @Override
  public List<Opening> openings() {
    return CallPolicyPresets.presets();
  }

  @Override
  public int millis(TrafficScript script) {
    return 1_000 * script.get(ServiceChainSimulation.SECONDS);
  }

  @Override
  public void play(Flow flow, Supplier<CallPolicy> strategies) {
    ServiceChainSimulation chain = new ServiceChainSimulation(flow, strategies);
    if (flow.run()) {
      new CallSuccessRateCheck(flow).check(chain.clients());
    }
  }

  @Override
  public Sentence says(TrafficScript script) {
    return Sentence.of(
        script.get(ServiceChainSimulation.LEVELS) == 1 ? "calls.world" : "calls.chain",
        script.get(ServiceChainSimulation.RATE),
        "@dial.call-kind." + script.get(ServiceChainSimulation.KIND),
        script.get(ServiceChainSimulation.REPLICAS),
        script.get(ServiceChainSimulation.WORKERS),
        script.get(ServiceChainSimulation.LEVELS));
  }
}
