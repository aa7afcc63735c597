package dev.faultline.engine.cache;

import dev.faultline.engine.cache.api.Eviction;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Telling;
import dev.faultline.sim.Trace;
import dev.faultline.sim.cast.Casting;
import dev.faultline.sim.cast.StagedRole;
import java.util.List;

/// The role of a policy that has to follow `rule` exactly.
record EvictionRole(Rule rule) implements StagedRole {

  @Override
  public String id() {
    return rule.id();
  }

  @Override
  public Casting casting() {
    return Casting.of(
            rule.id(),
            Eviction.class,
            Family.values(),
            CacheProperty.values(),
            (plan, strategy) -> new CacheScene(rule, plan, strategy),
            rule::plain)
        .in(new CacheBout.Worlds())
        .validIf(PlanChecks.noCrashes());
  }

  /// Those of both rules, to be compared.
  @Override
  public List<Preset> presets() {
    return CachePresets.ALL;
  }

  @Override
  public Telling telling(Trace trace) {
    return new CacheTelling(rule);
  }
}
