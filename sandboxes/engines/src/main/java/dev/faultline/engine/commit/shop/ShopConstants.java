package dev.faultline.engine.commit.shop;

import dev.faultline.engine.commit.api.Order;
import dev.faultline.engine.commit.api.Step;
import dev.faultline.sim.NetworkModel;

/// The values that all shop protocols share, so that their runs can be compared.
public final class ShopConstants {

  /// Name of the node that takes orders, if the protocol has a dedicated one.
  public static final String SHOP_NAME = "shop";

  /// The network of all presets.
  public static final NetworkModel NETWORK = NetworkModel.calm(2_000, 2_000);

  /// The opening balances of presets.
  public static final ShopBalances INITIAL_BALANCES = new ShopBalances(100, 3, 0);

  /// The default order of presets.
  public static final Order DEFAULT_ORDER = new Order(1, 30, 1);

  private ShopConstants() {}

  /// The argument that names `step` in a sentence.
  public static String stepName(Step step) {
    return "@shop.step." + step;
  }

  /// The argument that gives readers the name of the service that does `step`.
  public static String serviceName(Step step) {
    return "@shop.service." + step;
  }

  /// Name of the node that does `step`.
  public static String service(Step step) {
    return switch (step) {
      case PAY -> "account";
      case SHIP -> "stock";
      case CREDIT -> "merchant";
    };
  }
}
