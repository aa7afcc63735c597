package dev.faultline.engine.cache.aside;

import dev.faultline.engine.cache.api.CacheAside;
import dev.faultline.sim.Operation;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Telling;
import dev.faultline.sim.Trace;
import dev.faultline.sim.cast.Casting;
import dev.faultline.sim.cast.StagedRole;
import java.util.List;
import java.util.Optional;

/// The role `aside` of the engine `cache`.
public final class AsideRole implements StagedRole {

  static final String ID = "aside";

  private static final int MAX_KEYS = 140;

  @Override
  public String id() {
    return ID;
  }

  @Override
  public Casting casting() {
    return Casting.of(
            ID,
            CacheAside.class,
            AsideFamily.values(),
            AsideProperty.values(),
            AsideScene::new,
            () -> PlainAside::new)
        .in(AsideBout::new)
        .in(AsideWorld.ALL)
        .validIf(
            PlanChecks.exactClocks(),
            PlanChecks.noTornWrites(),
            PlanChecks.atMostDistinct(MAX_KEYS, "keys", AsideRole::key));
  }

  @Override
  public List<Preset> presets() {
    return AsidePresets.ALL;
  }

  @Override
  public Telling telling(Trace trace) {
    return new AsideTelling();
  }

  /// The key that a client reads or writes; see [Wishes].
  private static Optional<String> key(Operation operation) {
    return operation.node() < Roster.APPS
        ? Optional.of(operation.what().split(" ", -1)[1])
        : Optional.empty();
  }
}
