package dev.faultline.engine.commit.outbox;

import static dev.faultline.engine.commit.outbox.OutboxTopology.ACCOUNT;
import static dev.faultline.engine.commit.outbox.OutboxTopology.MERCHANT;
import static dev.faultline.engine.commit.outbox.OutboxTopology.STOCK;
import static dev.faultline.sim.kit.PlanBuilder.MILLI;

import dev.faultline.api.Payload;
import dev.faultline.engine.commit.api.OutboxService;
import dev.faultline.engine.commit.shop.CommonShopScenario;
import dev.faultline.engine.commit.shop.OrderParser;
import dev.faultline.engine.commit.shop.ShopCluster;
import dev.faultline.engine.commit.shop.ShopConstants;
import dev.faultline.engine.commit.shop.ShopPresets;
import dev.faultline.engine.commit.shop.ShopProperty;
import dev.faultline.engine.commit.shop.ShopTopology;
import dev.faultline.sim.Cluster;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.adversary.FuzzSpecFactory;
import dev.faultline.sim.kit.FuzzSpecBuilder;
import dev.faultline.sim.kit.RoleDefinition;
import dev.faultline.sim.kit.RoleProvider;
import java.util.List;
import java.util.function.Function;

/// The role `outbox` of the engine `commit`.
public final class OutboxRole implements RoleProvider {

  static final String ID = "outbox";

  @Override
  public RoleDefinition definition() {
    return RoleDefinition.builder(ID, OutboxService.class)
        .position(5)
        // Nothing is locked or reserved, so the shop's other properties cannot be violated.
        .properties(ShopProperty.CONSERVED, ShopProperty.ONE_EFFECT, ShopProperty.ALL_OR_NOTHING)
        .properties(OutboxProperty.values())
        .scenarios(
            CommonShopScenario.NO_FAULT.in(workload(OutboxOrderGenerator::shortOfMoney)),
            CommonShopScenario.BAD_NETWORK.in(workload(OutboxOrderGenerator::unlimited)),
            CommonShopScenario.DISK_STEPS.in(workload(OutboxOrderGenerator::unlimited)))
        .scenarios(OutboxScenarios.FAMILIES)
        .cluster(OutboxRole::cluster)
        .reference(() -> PlainOutbox::new)
        .fuzzing(workload(OutboxOrderGenerator::any), OutboxLimits::scenarios)
        .validIf(PlanChecks.exactClocks(), PlanChecks.noTornWrites(), PlanChecks.maxDelayMillis(2))
        .presets(OutboxRole::presets)
        .requests(OrderParser::manualRequests)
        .formatter(OutboxTraceFormatter::new)
        .build();
  }

  /// The plan's bounds are the buyer's balance and the books in stock.
  private static Cluster cluster(Plan plan, Strategy strategy) {
    ShopCluster.checkShape(plan, "an outbox", OutboxTopology.SIZES, 2);
    OutboxMonitor monitor = new OutboxMonitor(plan);
    OrderParser orders = new OrderParser();
    return new ShopCluster(monitor, operation -> request(operation, orders))
        .services(
            /* underTest= */ true,
            step -> new OutboxServiceNode((OutboxService) strategy.create(), step, monitor));
  }

  private static Payload request(Operation operation, OrderParser orders) {
    return switch (ShopTopology.STEPS.get(operation.node())) {
      case PAY -> orders.read(operation.what());
      case SHIP -> Delivery.CODEC.parse(operation.what());
      case CREDIT ->
          throw new IllegalArgumentException(
              "merchant cannot take '" + operation.what() + "'; send orders to account");
    };
  }

  static FuzzSpecFactory workload(Function<SeededRandom, OutboxOrderGenerator> generators) {
    return random -> {
      OutboxOrderGenerator generator = generators.apply(random);
      return new FuzzSpecBuilder(OutboxTopology.SIZES)
          .bounds(generator.opening().toBounds())
          // All orders may be open for minutes, and be resent every 10 ms.
          .requests(12, atMicros -> OrderParser.CODEC.at(atMicros, ACCOUNT, generator.next()))
          .requestsAfterRestart()
          .network(OutboxExpectations.NETWORK)
          .allMayCrash()
          .scriptedPlans(() -> OutboxScenarios.fuzz(generator, random))
          // Some plans place a last order shortly after the faults stop.
          .build(OutboxExpectations.DEADLINE_MICROS + 100 * MILLI);
    };
  }

  private static List<Preset> presets() {
    ShopPresets presets =
        new ShopPresets(ID, OutboxTopology.SIZES, ShopConstants.INITIAL_BALANCES.toBounds());
    presets.add("outbox-shop", ShopPresets.DEFAULT_REQUEST);
    presets
        .add("outbox-lost-reply", ShopPresets.DEFAULT_REQUEST)
        .lose(OutboxScenarios.ENVELOPE, MERCHANT, ACCOUNT, 0);
    presets
        .add("outbox-oversold", "#1 30 2")
        .request(MILLI, ACCOUNT, "#2 30 2")
        .request(Delivery.at(30 * MILLI, 2));
    presets
        .add("outbox-stock-down")
        .request(MILLI, ACCOUNT, ShopPresets.DEFAULT_REQUEST)
        .crash(STOCK, 0, 40 * MILLI);
    return presets.build(OrderParser::after);
  }
}
