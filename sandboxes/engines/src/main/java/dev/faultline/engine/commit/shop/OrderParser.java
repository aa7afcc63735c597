package dev.faultline.engine.commit.shop;

import dev.faultline.engine.commit.api.Order;
import dev.faultline.sim.ManualRequests;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanCheck;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.ValueDictionary;
import dev.faultline.sim.kit.OperationCodec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/// Parses the orders of one run from its operations: `#7 30 2` is order 7, for 30 and two books. A
/// role may append its own options after a space.
public final class OrderParser {

  /// The most orders of one run.
  public static final int MAX = 1_000;

  /// The largest id, amount or number of books. No sum of a run comes near the end of a `long`.
  public static final int LARGEST = 1_000_000_000;

  /// The format of an order, which roles nest in their own operations.
  public static final OperationCodec<Order> CODEC =
      OperationCodec.of(
              Order.class, "#{id:1..%1$d} {amount:1..%1$d} {books:1..%1$d}".formatted(LARGEST))
          .withExample("#7 30 2");

  private final Map<Integer, Order> known = new LinkedHashMap<>();

  /// Parses the order at the start of `text`, and [registers][#register] it.
  ///
  /// @throws IllegalArgumentException when it is malformed, or cannot be registered
  public Order read(String text) {
    Order order = CODEC.parsePrefix(text);
    register(order);
    return order;
  }

  /// Records an order of this run. Repeating an identical order is the buyer's retry.
  ///
  /// @throws IllegalArgumentException when it has the id of a different order, or exceeds [#MAX]
  public void register(Order order) {
    Order first = known.get(order.id());
    if (first == null && known.size() == MAX) {
      throw new IllegalArgumentException(
          "'" + format(order) + "' is one order too many; a run has at most " + MAX);
    }
    if (first != null && !first.equals(order)) {
      throw new IllegalArgumentException(
          "'"
              + format(order)
              + "' has the id of '"
              + format(first)
              + "'; give it an id of its own");
    }
    known.put(order.id(), order);
  }

  /// Whether `text` is meant to be an order.
  public static boolean isOrder(String text) {
    return text.startsWith("#");
  }

  /// The text of the operation that places `order`.
  public static String format(Order order) {
    return CODEC.format(order);
  }

  /// New orders that a reader may add to a run of `plan`, at its first node.
  public static ManualRequests manualRequests(Plan plan) {
    return new ManualRequests(List.of(0), after(plan));
  }

  /// The orders that a reader may add to `plan`: a small one, one that the buyer cannot afford in
  /// addition to another, and one for more books than are in stock.
  public static List<String> after(Plan plan) {
    int last =
        plan.operations().stream()
            .map(Operation::what)
            .filter(OrderParser::isOrder)
            .mapToInt(text -> CODEC.parsePrefix(text).id())
            .max()
            .orElse(0);
    return List.of(
        format(new Order(last + 1, 20, 1)),
        format(new Order(last + 2, 90, 1)),
        format(new Order(last + 3, 40, ShopConstants.INITIAL_BALANCES.books() + 1)));
  }

  /// Two orders for the fuzzer, in either order. Their quantities, and the distance between their
  /// ids, come from `dictionary`.
  public static List<Order> unusualOrders(SeededRandom random, ValueDictionary dictionary) {
    long low = dictionary.pick(random, 1, LARGEST / 2);
    List<Order> orders =
        LongStream.of(low, low + dictionary.pick(random, 1, LARGEST / 2))
            .mapToObj(id ->
                new Order(
                    (int) id,
                    dictionary.pick(random, 1, LARGEST),
                    dictionary.pick(random, 1, LARGEST)))
            .toList();
    return random.nextBoolean() ? orders : orders.reversed();
  }

  /// The validity check that a plan has at most `max` different orders.
  public static PlanCheck atMost(int max) {
    return PlanChecks.atMostDistinct(
        max,
        "orders",
        operation ->
            Optional.of(operation.what()).filter(OrderParser::isOrder).map(CODEC::parsePrefix));
  }
}
