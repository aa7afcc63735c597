package dev.faultline.engine.commit.phases;

import dev.faultline.engine.commit.api.NonBlockingCommit;
import dev.faultline.engine.commit.shop.Everyday;
import dev.faultline.engine.commit.shop.ShopProperty;
import dev.faultline.engine.commit.shop.ShopRole;
import dev.faultline.sim.Offer;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Telling;
import dev.faultline.sim.Trace;
import dev.faultline.sim.cast.Casting;
import dev.faultline.sim.cast.PlanFamily;
import java.util.List;
import java.util.stream.Stream;

/// The role `non-blocking` of the engine `commit`.
public final class PhaseRole implements ShopRole {

  static final String ID = "non-blocking";

  @Override
  public String id() {
    return ID;
  }

  @Override
  public Casting casting() {
    Stream<PlanFamily> everyday =
        Stream.of(Everyday.NO_FAULT, Everyday.BAD_NETWORK)
            .map(trouble -> trouble.in(PhaseBout::new));
    return Casting.of(
            ID,
            NonBlockingCommit.class,
            Stream.concat(everyday, Stream.of(PhaseFamily.values())).toArray(PlanFamily[]::new),
            ShopProperty.and(PhaseProperty.values()),
            PhaseScene::new,
            () -> PlainPhases::new)
        .in(PhaseBout::new)
        .validIf(
            PlanChecks.exactClocks(),
            PlanChecks.noTornWrites(),
            PlanChecks.maxDelayMillis(2),
            PlanChecks.that(
                "all four nodes run the strategy", plan -> plan.sizes().equals(Nodes.OF_STRATEGY)));
  }

  @Override
  public List<Preset> presets() {
    return PhasePresets.ALL;
  }

  @Override
  public Telling telling(Trace trace) {
    return new PhaseTelling(trace);
  }

  @Override
  public Offer offer() {
    return Offer.CUTS;
  }
}
