package dev.faultline.engine.commit.outbox;

import dev.faultline.engine.commit.api.OutboxService;
import dev.faultline.engine.commit.shop.Everyday;
import dev.faultline.engine.commit.shop.ShopProperty;
import dev.faultline.engine.commit.shop.ShopRole;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Telling;
import dev.faultline.sim.Trace;
import dev.faultline.sim.cast.Casting;
import dev.faultline.sim.cast.Must;
import dev.faultline.sim.cast.PlanFamily;
import java.util.List;
import java.util.stream.Stream;

/// The role `outbox` of the engine `commit`.
public final class OutboxRole implements ShopRole {

  static final String ID = "outbox";

  /// The role.
  public OutboxRole() {}

  @Override
  public String id() {
    return ID;
  }

  @Override
  public Casting casting() {
    PlanFamily[] families =
        Stream.concat(
                Stream.of(
                    Everyday.NO_FAULT.in(
                        random -> new OutboxBout(Buyer.shortOfMoney(random), random)),
                    Everyday.BAD_NETWORK.in(OutboxBout::ofPlenty),
                    Everyday.DISK_STEPS.in(OutboxBout::ofPlenty)),
                Stream.of(OutboxFamily.values()))
            .toArray(PlanFamily[]::new);
    // Nothing is ever locked or reserved, so what the shop says of that can not break.
    Must[] properties =
        Stream.<Must>concat(
                Stream.of(
                    ShopProperty.CONSERVED, ShopProperty.ONE_EFFECT, ShopProperty.ALL_OR_NOTHING),
                Stream.of(OutboxProperty.values()))
            .toArray(Must[]::new);
    return Casting.of(
            ID, OutboxService.class, families, properties, OutboxScene::new, () -> PlainOutbox::new)
        .in(random -> new OutboxBout(Buyer.any(random), random))
        .validIf(PlanChecks.exactClocks(), PlanChecks.noTornWrites(), PlanChecks.maxDelayMillis(2));
  }

  @Override
  public List<Preset> presets() {
    return OutboxPresets.ALL;
  }

  @Override
  public Telling telling(Trace trace) {
    return new OutboxTelling(trace);
  }
}
