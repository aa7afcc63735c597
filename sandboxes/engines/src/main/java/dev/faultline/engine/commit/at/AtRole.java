package dev.faultline.engine.commit.at;

import dev.faultline.engine.commit.api.AtResource;
import dev.faultline.engine.commit.shop.Everyday;
import dev.faultline.engine.commit.shop.Orders;
import dev.faultline.engine.commit.shop.ShopProperty;
import dev.faultline.engine.commit.shop.ShopRole;
import dev.faultline.sim.Asking;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Telling;
import dev.faultline.sim.Trace;
import dev.faultline.sim.cast.Casting;
import dev.faultline.sim.cast.PlanFamily;
import java.util.ArrayList;
import java.util.List;

/// The role `at-resource` of the engine `commit`.
public final class AtRole implements ShopRole {

  static final String ID = "at-resource";

  @Override
  public String id() {
    return ID;
  }

  @Override
  public Casting casting() {
    List<PlanFamily> families = new ArrayList<>(List.of(AtFamily.values()));
    families.add(Everyday.BAD_NETWORK.in(AtBout::new));
    return Casting.of(
            ID,
            AtResource.class,
            families.toArray(PlanFamily[]::new),
            ShopProperty.and(AtProperty.values()),
            AtScene::new,
            () -> PlainResource::new)
        .in(AtBout::new)
        .validIf(PlanChecks.exactClocks(), PlanChecks.noTornWrites(), Orders.atMost(Orders.MOST));
  }

  @Override
  public List<Preset> presets() {
    return AtPresets.ALL;
  }

  @Override
  public Telling telling(Trace trace) {
    return new AtTelling();
  }

  @Override
  public Asking asking(Plan plan) {
    return new Asking(List.of(Wire.SHOP), AtPresets.wishes(plan));
  }
}
