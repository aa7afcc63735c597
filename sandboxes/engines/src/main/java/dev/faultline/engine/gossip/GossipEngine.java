package dev.faultline.engine.gossip;

import dev.faultline.engine.gossip.api.Gossip;
import dev.faultline.sim.Offer;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.cast.CastEngine;
import dev.faultline.sim.cast.Casting;
import java.util.List;
import java.util.Optional;

/// The engine `gossip`.
public final class GossipEngine extends CastEngine {

  static final String ROLE = "peer";

  private static final int VERSION = 2;
  private static final int MAX_KEYS = 100;

  /// The engine.
  public GossipEngine() {
    super(
        VERSION,
        Casting.of(
                ROLE,
                Gossip.class,
                Family.values(),
                GossipProperty.values(),
                GossipScene::new,
                () -> PlainGossip::new)
            .in(GossipBout::new)
            .validIf(
                PlanChecks.noTornWrites(),
                PlanChecks.maxDelayMillis(10),
                PlanChecks.nodeCount(2, Plan.MAX_NODES),
                PlanChecks.atMostDistinct(
                    MAX_KEYS, "keys", it -> Optional.of(Wish.of(it.what()).key()))));
  }

  @Override
  public List<Preset> presets() {
    return GossipPresets.ALL;
  }

  @Override
  public Offer offer(String role) {
    return Offer.CUTS;
  }

  @Override
  public View view(Trace trace) {
    return View.of(trace, new GossipTelling());
  }
}
