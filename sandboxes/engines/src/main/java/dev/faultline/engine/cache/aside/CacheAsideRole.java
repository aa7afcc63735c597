package dev.faultline.engine.cache.aside;

import dev.faultline.engine.cache.api.CacheAside;
import dev.faultline.sim.Operation;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.kit.RoleDefinition;
import dev.faultline.sim.kit.RoleProvider;
import java.util.Optional;

/// The role `aside` of the engine `cache`.
public final class CacheAsideRole implements RoleProvider {

  static final String ID = "aside";

  private static final int MAX_KEYS = 140;

  @Override
  public RoleDefinition definition() {
    return RoleDefinition.builder(ID, CacheAside.class)
        .position(4)
        .properties(CacheAsideProperty.values())
        .scenarios(CacheAsideScenarios.FAMILIES)
        .cluster(CacheAsideCluster::new)
        .reference(() -> PlainAside::new)
        .fuzzing(CacheAsideFuzzScenarios::fuzzSpec, CacheAsideLimits::scenarios)
        .exhaustiveSearch(CacheAsideSearchModel.ALL)
        .validIf(
            PlanChecks.exactClocks(),
            PlanChecks.noTornWrites(),
            PlanChecks.atMostDistinct(MAX_KEYS, "keys", CacheAsideRole::key))
        .presets(() -> CacheAsidePresets.ALL)
        .formatter(_ -> new CacheAsideTraceFormatter())
        .build();
  }

  /// The key that a client reads or writes; see [CacheAsideRequestParser].
  private static Optional<String> key(Operation operation) {
    return operation.node() < CacheAsideTopology.APPS
        ? Optional.of(operation.what().split(" ", -1)[1])
        : Optional.empty();
  }
}
