package dev.faultline.engine.gossip;

import dev.faultline.engine.gossip.api.Gossip;
import dev.faultline.sim.PanelControls;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.kit.RoleDefinition;
import dev.faultline.sim.kit.RoleProvider;
import java.util.Optional;

/// The role `peer`: a peer that spreads updates by gossip.
final class GossipRole implements RoleProvider {
  /// The largest cluster that the task promises.
  static final int MAX_NODES = 16;

  static final String ID = "peer";

  private static final int MAX_KEYS = 100;

  @Override
  public RoleDefinition definition() {
    return RoleDefinition.builder(ID, Gossip.class)
        .properties(GossipProperty.values())
        .scenarios(GossipScenarios.FAMILIES)
        .cluster(GossipCluster::new)
        .reference(() -> PlainGossip::new)
        .fuzzing(GossipFuzzSpec::of, GossipLimits::scenarios)
        .validIf(
            PlanChecks.noTornWrites(),
            PlanChecks.maxDelayMillis(10),
            PlanChecks.nodeCount(2, MAX_NODES),
            GossipBandwidthBudget.WHOLE_WORKLOAD,
            PlanChecks.atMostDistinct(
                MAX_KEYS, "keys", it -> Optional.of(Wish.of(it.what()).key())))
        .presets(() -> GossipPresets.ALL)
        .controls(PanelControls.PARTITIONS)
        .formatter(_ -> new GossipTraceFormatter())
        .build();
  }
}
