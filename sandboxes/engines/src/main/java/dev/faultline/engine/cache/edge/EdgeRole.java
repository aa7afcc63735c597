package dev.faultline.engine.cache.edge;

import dev.faultline.engine.cache.api.EdgeCache;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.kit.RoleDefinition;
import dev.faultline.sim.kit.RoleProvider;

/// The role `edge` of the engine `cache`.
public final class EdgeRole implements RoleProvider {

  static final String ID = "edge";

  private static final int MAX_REQUESTS = 150;

  @Override
  public RoleDefinition definition() {
    return RoleDefinition.builder(ID, EdgeCache.class)
        .position(2)
        .properties(EdgeProperty.values())
        .scenarios(EdgeScenarioFamily.values())
        .cluster(EdgeCluster::new)
        .reference(() -> PlainEdge::new)
        .fuzzing(EdgeFuzzSpec::new, EdgeLimits::scenarios)
        .validIf(
            PlanChecks.noCrashes(),
            PlanChecks.exactClocks(),
            PlanChecks.between("the number of requests", 0, MAX_REQUESTS, EdgeRole::requests))
        .presets(() -> EdgePresets.ALL)
        .formatter(trace -> new EdgeTraceFormatter(trace.nodes().indexOf("edge")))
        .build();
  }

  private static long requests(Plan plan) {
    int users = EdgeTopology.of(plan).users();
    return plan.operations().stream().filter(it -> it.node() < users).count();
  }
}
