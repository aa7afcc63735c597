package dev.faultline.engine.traffic.bulkhead;

import dev.faultline.engine.traffic.api.Bulkhead;
import dev.faultline.sim.PlanCheck;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.adversary.LimitScenarios;
import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.FlowParameter;
import dev.faultline.sim.flow.FlowRole;
import dev.faultline.sim.flow.TrafficScript;
import dev.faultline.sim.flow.TrafficScriptChecks;
import dev.faultline.sim.kit.PropertyDefinition;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// The role `bulkhead`: six modules of a shop share the workers and the memory of one process.
public final class BulkheadRole implements FlowRole<Bulkhead> {

  private static final String REPORTS_HANG = "hang.5.1.1000.19000";

  private static final List<Opening> PRESETS =
      List.of(
          preset("shared-fate", REPORTS_HANG, "shared-pool"),
          preset("reports-hang", REPORTS_HANG, "shared-pool", "limit-only"),
          preset("reports-return", "hang.5.1.1000.4000", "limit-only", "limit-and-timeout"),
          preset("orders-rush", "rush.3.8.3000.5000", "shared-pool", "limit-only"),
          preset("search-leaks", "leak.1.15.1000.6000", "limit-and-timeout", "restart-module"),
          preset("cart-crashes", "crash.2.1.2000.4000", "restart-process", "restart-module"),
          puzzle(
              "crowded-shop",
              "rush.0.10.2000.3000_slow.0.2.2000.3000_hang.1.1.500.1500_rush.1.10.4000.3000"
                  + "_rush.3.10.2000.3000_slow.3.10.2000.3000_hang.5.1.2000.3000"),
          puzzle(
              "dripping-shop",
              "leak.0.20.500.2000_leak.1.9.1000.3000_leak.2.2.1000.2000_leak.3.13.4000.2000"
                  + "_leak.4.10.3000.500_leak.5.5.2000.5000"));

  @Override
  public String id() {
    return "bulkhead";
  }

  @Override
  public int position() {
    return 0;
  }

  @Override
  public Class<Bulkhead> strategy() {
    return Bulkhead.class;
  }

  @Override
  public Bulkhead plain() {
    return new PlainBulkhead();
  }

  @Override
  public List<PropertyDefinition> properties() {
    return List.of(BulkheadProperty.values());
  }

  @Override
  public List<Family> families() {
    return List.of(BulkheadScenarioFamily.values());
  }

  @Override
  public TrafficScript storm(SeededRandom random, boolean isExtended) {
    return new BulkheadScriptGenerator(random).script(isExtended);
  }

  @Override
  public LimitScenarios limits() {
    return BulkheadScriptGenerator.limits();
  }

  @Override
  public List<PlanCheck> planChecks() {
    return List.of(
        TrafficScriptChecks.parameter(MonolithParameters.LOAD, 1, MonolithParameters.LOAD.usual()));
  }

  @Override
  public List<FlowParameter> dials() {
    return List.of(MonolithParameters.LOAD, MonolithParameters.WORKERS, MonolithParameters.SECONDS);
  }

  @Override
  public List<FlowFault.Kind> faultKinds() {
    return MonolithParameters.FAULTS;
  }

  @Override
  public List<String> targets(TrafficScript script, FlowFault.Kind kind) {
    return IntStream.range(0, MonolithParameters.MODULES.size())
        .mapToObj(MonolithParameters::name)
        .toList();
  }

  @Override
  public List<Policy<Bulkhead>> policies() {
    return ConfigurableBulkhead.POLICIES;
  }

  @Override
  public List<Opening> openings() {
    return PRESETS;
  }

  @Override
  public int millis(TrafficScript script) {
    return 1_000 * script.get(MonolithParameters.SECONDS);
  }

  @Override
  public void play(Flow flow, Supplier<Bulkhead> strategies) {
    new MonolithSimulation(flow, strategies).run();
  }

  @Override
  public Sentence says(TrafficScript script) {
    return Sentence.of(
        "bulkhead.world",
        script.get(MonolithParameters.WORKERS),
        Math.round(MonolithParameters.perSecond(script)));
  }

  private static Opening preset(String id, String script, String... policies) {
    return new Opening(id, TrafficScript.read(script), List.of(policies), List.of());
  }

  private static Opening puzzle(String id, String faults) {
    TrafficScript script = TrafficScript.CALM.with(MonolithParameters.SECONDS, 8);
    return new Opening(id, script, List.of("restart-module"), TrafficScript.read(faults).faults());
  }
}
