package dev.faultline.engine.cache.edge;

import dev.faultline.engine.cache.api.EdgeCache;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Telling;
import dev.faultline.sim.Trace;
import dev.faultline.sim.cast.Casting;
import dev.faultline.sim.cast.StagedRole;
import java.util.List;

/// The role `edge` of the engine `cache`.
public final class EdgeRole implements StagedRole {

  static final String ID = "edge";

  private static final int MAX_REQUESTS = 150;

  /// The role.
  public EdgeRole() {}

  @Override
  public String id() {
    return ID;
  }

  @Override
  public Casting casting() {
    return Casting.of(
            ID,
            EdgeCache.class,
            EdgeFamily.values(),
            EdgeProperty.values(),
            EdgeScene::new,
            () -> PlainEdge::new)
        .in(EdgeBout::new)
        .validIf(
            PlanChecks.noCrashes(),
            PlanChecks.exactClocks(),
            PlanChecks.between("the number of requests", 0, MAX_REQUESTS, EdgeRole::requests));
  }

  @Override
  public List<Preset> presets() {
    return EdgePresets.ALL;
  }

  @Override
  public Telling telling(Trace trace) {
    return new EdgeTelling(trace.nodes().indexOf("edge"));
  }

  private static long requests(Plan plan) {
    int users = Cast.of(plan).users();
    return plan.operations().stream().filter(it -> it.node() < users).count();
  }
}
