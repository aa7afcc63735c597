package dev.faultline.engine.commit.tcc;

import dev.faultline.engine.commit.api.TccParticipant;
import dev.faultline.engine.commit.shop.Everyday;
import dev.faultline.engine.commit.shop.Orders;
import dev.faultline.engine.commit.shop.ShopProperty;
import dev.faultline.engine.commit.shop.ShopRole;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Telling;
import dev.faultline.sim.Trace;
import dev.faultline.sim.cast.Casting;
import dev.faultline.sim.cast.PlanFamily;
import java.util.List;
import java.util.stream.Stream;

/// The role `tcc` of the engine `commit`.
public final class TccRole implements ShopRole {

  static final String ID = "tcc";

  private static final int MAX_ORDERS = 70;

  @Override
  public String id() {
    return ID;
  }

  @Override
  public Casting casting() {
    return Casting.of(
            ID,
            TccParticipant.class,
            Stream.concat(
                    Stream.of(TccFamily.values()), Stream.of(Everyday.BAD_NETWORK.in(TccBout::new)))
                .toArray(PlanFamily[]::new),
            ShopProperty.and(TccProperty.values()),
            TccScene::new,
            () -> PlainFence::new)
        .in(TccBout::new)
        .validIf(PlanChecks.exactClocks(), PlanChecks.noTornWrites(), Orders.atMost(MAX_ORDERS));
  }

  @Override
  public List<Preset> presets() {
    return TccPresets.ALL;
  }

  @Override
  public Telling telling(Trace trace) {
    return new TccTelling();
  }
}
