package dev.faultline.engine.commit.saga;

import dev.faultline.engine.commit.api.Orchestrator;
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

/// The role `orchestrator` of the engine `commit`.
public final class SagaRole implements ShopRole {

  static final String ID = "orchestrator";

  private static final int MAX_ORDERS = 200;

  @Override
  public String id() {
    return ID;
  }

  @Override
  public Casting casting() {
    Stream<PlanFamily> everyday =
        Stream.of(
            Everyday.NO_FAULT.in(SagaBout::willing), Everyday.BAD_NETWORK.in(SagaBout::frank));
    return Casting.of(
            ID,
            Orchestrator.class,
            Stream.concat(everyday, Stream.of(SagaFamily.values())).toArray(PlanFamily[]::new),
            ShopProperty.and(SagaProperty.values()),
            SagaScene::new,
            () -> PlainOrchestrator::new)
        .in(SagaBout::moody)
        .validIf(
            PlanChecks.exactClocks(),
            PlanChecks.noTornWrites(),
            PlanChecks.maxDelayMillis(2),
            Orders.atMost(MAX_ORDERS));
  }

  @Override
  public List<Preset> presets() {
    return SagaPresets.ALL;
  }

  @Override
  public Telling telling(Trace trace) {
    return new SagaTelling();
  }
}
