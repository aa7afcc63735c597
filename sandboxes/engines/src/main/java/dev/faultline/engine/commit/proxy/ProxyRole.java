package dev.faultline.engine.commit.proxy;

import dev.faultline.engine.commit.api.TransactionProxy;
import dev.faultline.engine.commit.shop.Everyday;
import dev.faultline.engine.commit.shop.ShopProperty;
import dev.faultline.engine.commit.shop.ShopRole;
import dev.faultline.sim.Asking;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Telling;
import dev.faultline.sim.Trace;
import dev.faultline.sim.adversary.Arena;
import dev.faultline.sim.adversary.Bout;
import dev.faultline.sim.cast.Casting;
import dev.faultline.sim.cast.PlanFamily;
import java.util.List;
import java.util.stream.Stream;

/// The role `proxy` of the engine `commit`.
public final class ProxyRole implements ShopRole {

  static final String ID = "proxy";

  private static final Arena ARENA =
      new Arena() {
        @Override
        public Bout draw(SeededRandom random) {
          return new ProxyBout(random, /* hasTime= */ false);
        }

        @Override
        public Bout drawAny(SeededRandom random) {
          return new ProxyBout(random, /* hasTime= */ true);
        }
      };

  /// The role.
  public ProxyRole() {}

  @Override
  public String id() {
    return ID;
  }

  @Override
  public Casting casting() {
    PlanFamily[] families =
        Stream.concat(Stream.of(ProxyFamily.values()), Stream.of(Everyday.BAD_NETWORK.in(ARENA)))
            .toArray(PlanFamily[]::new);
    return Casting.of(
            ID,
            TransactionProxy.class,
            families,
            ShopProperty.and(ProxyProperty.values()),
            ProxyScene::new,
            () -> PlainProxy::new)
        .in(ARENA)
        .validIf(
            PlanChecks.exactClocks(),
            PlanChecks.crashesOnly("the proxy never crashes", (_, node) -> node != Wire.PROXY));
  }

  @Override
  public List<Preset> presets() {
    return ProxyPresets.ALL;
  }

  @Override
  public Telling telling(Trace trace) {
    return new ProxyTelling();
  }

  @Override
  public Asking asking(Plan plan) {
    return new Asking(List.of(Wire.SHOP), ProxyPresets.wishes(plan));
  }
}
