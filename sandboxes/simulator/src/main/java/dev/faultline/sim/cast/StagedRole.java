package dev.faultline.sim.cast;

import dev.faultline.sim.Asking;
import dev.faultline.sim.Named;
import dev.faultline.sim.Offer;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Telling;
import dev.faultline.sim.Trace;
import dev.faultline.sim.kit.RoleDefinition;
import dev.faultline.sim.kit.RoleProvider;
import java.util.List;

/// The former way to declare a role with a panel, kept for existing roles. Use [RoleProvider]
/// instead.
@Deprecated
public interface StagedRole extends Named, RoleProvider {

  /// The role's scenarios, properties and reference strategy.
  Casting casting();

  /// See [RoleDefinition.Builder#presets].
  List<Preset> presets();

  /// See [RoleDefinition.Builder#formatter].
  Telling telling(Trace trace);

  /// See [RoleDefinition.Builder#manualRequests].
  default Asking asking(Plan plan) {
    return Asking.like(presets(), id(), plan);
  }

  /// See [RoleDefinition.Builder#controls].
  default Offer offer() {
    return Offer.MESSAGES;
  }

  @Override
  default RoleDefinition definition() {
    return casting()
        .builder()
        .presets(this::presets)
        .formatter(this::telling)
        .manualRequests(this::asking)
        .controls(offer())
        .build();
  }
}
