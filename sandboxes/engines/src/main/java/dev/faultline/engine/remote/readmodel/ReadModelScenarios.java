package dev.faultline.engine.remote.readmodel;

import static dev.faultline.engine.remote.readmodel.StockCommand.ChangeStock.WELL_FORMED;
import static dev.faultline.sim.kit.PlanBuilder.MILLI;
import static dev.faultline.sim.kit.PlanBuilder.SECOND;

import dev.faultline.sim.Fault;
import dev.faultline.sim.Named;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Preset;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.FuzzSpec;
import dev.faultline.sim.adversary.LimitScenarios;
import dev.faultline.sim.kit.FuzzSpecBuilder;
import dev.faultline.sim.kit.NearMisses;
import dev.faultline.sim.kit.PlanBuilder;
import dev.faultline.sim.kit.ScenarioFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The plans of the read model role.
final class ReadModelScenarios {

  static final List<ScenarioFamily> FAMILIES =
      List.of(
          ScenarioFamily.of("stock-calm", ReadModelScenarios::new, ReadModelScenarios::faultFree),
          ScenarioFamily.of("stock-twice", ReadModelScenarios::new, ReadModelScenarios::duplicated),
          ScenarioFamily.of("stock-late", ReadModelScenarios::new, ReadModelScenarios::late),
          ScenarioFamily.of("stock-restart", ReadModelScenarios::new, ReadModelScenarios::restart),
          ScenarioFamily.of("stock-at-io", ReadModelScenarios::new, ReadModelScenarios::atIo),
          ScenarioFamily.of("stock-poison", ReadModelScenarios::new, ReadModelScenarios::poison));

  /// A consumer that refuses early events may apply only one per redelivery, which takes a second.
  static final int MAX_EVENTS = 24;

  private static final long GRACE_MICROS = 30 * SECOND;

  private static final int BROKER = IntegrationStyle.HUB;
  private static final int SHOP = IntegrationStyle.EVENTS.shop();
  private static final List<Integer> SIZES = IntegrationStyle.EVENTS.sizes();
  private static final List<String> BOOKS = List.of("dune", "emma", "ulysses", "walden");
  private static final List<String> OPERATORS = List.of("+", "+", "-", "-", "=");

  /// `Integer.parseInt`, or a careless regular expression, accepts many combinations of these.
  private static final List<String> BAD_OPERATORS =
      List.of("", "*", ",", "|", "+-", "=-", "-+", "+ ");

  private static final List<String> BAD_AMOUNTS =
      List.of("", "five", "1.5", "10000", "00005", "99999999999", "5\n", "5+5", "0x1F");

  private final SeededRandom random;
  private final PlanBuilder plan = new PlanBuilder(SIZES, NetworkModel.calm(500, 2_000));
  private final List<String> books;
  private String lastChange = "+9999";
  private final int count;

  private ReadModelScenarios(SeededRandom random) {
    this.random = random;
    // Only letters and digits, so that a consumer may build its keys with any separator. Without
    // one, event 11 of dune has the same key as event 1 of dune1.
    String similar =
        random.oneIn(3) ? "dune1" : NearMisses.pick(random, "dune", it -> it.matches("\\w+"));
    books =
        random.oneIn(3)
            ? List.of("dune", similar)
            : BOOKS.subList(0, 1 + random.index(BOOKS.size()));
    count = (int) random.between(6, MAX_EVENTS);
  }

  static FuzzSpec fuzzing(SeededRandom random) {
    ReadModelScenarios scenarios = new ReadModelScenarios(random);
    return new FuzzSpecBuilder(SIZES)
        .requests(MAX_EVENTS, atMicros -> scenarios.change(atMicros, 0.1))
        .typicalRequests(6)
        .allMayCrash()
        .build(GRACE_MICROS);
  }

  static LimitScenarios limits() {
    return LimitScenarios.NONE.sized(LimitScenarios.Unit.FAULTS, 300, (_, n) -> missingFirst(n));
  }

  /// The first event is lost `count` times, and the second is delivered after each loss.
  private static Plan missingFirst(int count) {
    PlanBuilder plan = new PlanBuilder(SIZES, NetworkModel.calm(MILLI, MILLI));
    plan.request(0, IntegrationStyle.WAREHOUSE, "change-stock emma =10");
    plan.request(SECOND / 2, IntegrationStyle.WAREHOUSE, "change-stock emma -3");
    plan.lose("StockEvent", BROKER, SHOP, IntStream.range(0, count).map(it -> 2 * it).toArray());
    return plan.build((count + 1) * SECOND, GRACE_MICROS);
  }

  /// The same stocktaking, sale and two pages in each style.
  static List<Preset> presets() {
    List<String> changes = List.of("change-stock dune +5", "change-stock dune -1");
    List<Preset> presets = new ArrayList<>();
    for (IntegrationStyle style : IntegrationStyle.values()) {
      presets.add(
          new PlanBuilder(style.sizes(), NetworkModel.calm(MILLI, MILLI))
              .bounds(style.bounds())
              .request(SECOND, IntegrationStyle.WAREHOUSE, "change-stock dune =10")
              .request(2_500 * MILLI, IntegrationStyle.WAREHOUSE, "change-stock dune -3")
              .request(2_800 * MILLI, style.shop(), "open-page dune")
              .request(6 * SECOND, style.shop(), "open-page dune")
              .preset(
                  "stock-" + Named.idOf(style.name()),
                  ReadModelRole.ID,
                  List.of(IntegrationStyle.WAREHOUSE),
                  _ -> changes));
    }
    return presets;
  }

  private Plan faultFree() {
    publish(0);
    return build();
  }

  /// Only acknowledgements are lost, so the first deliveries stay in order.
  private Plan duplicated() {
    publish(0);
    plan.lossyNetwork(0, 0.2, 0, 0, 0);
    for (int index = random.index(3); index < count; index += 1 + random.index(5)) {
      plan.lose("StockAck", SHOP, BROKER, index);
    }
    return build();
  }

  /// Sometimes the first delivery comes after all others, as an old duplicate or to fill a gap.
  private Plan late() {
    publish(0);
    if (random.oneIn(3)) {
      plan.delay("StockEvent", BROKER, SHOP, 0, plan.lastRequestMicros() + SECOND);
      plan.extendTo(2 * plan.lastRequestMicros() + SECOND);
    } else {
      reorder();
    }
    return build();
  }

  private Plan restart() {
    publish(0);
    reorder();
    long lengthMicros = plan.lastEventMicros();
    long atMicros = 0;
    for (int crashes = 1 + random.index(3); crashes > 0; crashes--) {
      long downMicros = random.scaled(MILLI, 2 * SECOND);
      atMicros += random.between(1, lengthMicros / 2);
      plan.crash(SHOP, atMicros, downMicros);
      atMicros += downMicros;
    }
    return build();
  }

  private Plan atIo() {
    publish(0);
    for (int step = random.index(4); step < count; step += 3 + random.index(6)) {
      Fault.Moment moment = random.pick(List.of(Fault.Moment.values()));
      plan.crashAtIo(SHOP, step, moment, random.scaled(MILLI, SECOND));
    }
    // Each crash delays the following writes until a redelivery.
    plan.extendTo(plan.lastEventMicros() + count * SECOND);
    return build();
  }

  private Plan poison() {
    publish(0.25);
    plan.lossyNetwork(0.1, 0.1, 0, 0, 0);
    if (random.nextBoolean()) {
      plan.crash(SHOP, random.between(1, plan.lastRequestMicros()), random.scaled(MILLI, SECOND));
    }
    return build();
  }

  /// Events are further apart than the network's delays differ, so only faults reorder them.
  private void publish(double malformedRatio) {
    long atMicros = 0;
    long maxGapMicros = random.oneIn(4) ? 30 * MILLI : SECOND;
    for (int i = 0; i < count; i++) {
      atMicros += random.scaled(10 * MILLI, maxGapMicros);
      plan.request(change(atMicros, malformedRatio));
    }
  }

  private void reorder() {
    plan.lossyNetwork(0.05, 0.1, 0, 0, 0);
    for (int index = random.index(3); index < count; index += 2 + random.index(5)) {
      plan.delay("StockEvent", BROKER, SHOP, index, random.between(100 * MILLI, 3 * SECOND));
    }
    plan.extendTo(plan.lastRequestMicros() + 3 * SECOND);
  }

  private Plan build() {
    return plan.build(plan.lastEventMicros() + SECOND, GRACE_MICROS);
  }

  /// A change often equals the previous one, although it is not a duplicate. Large ones add up.
  private Operation change(long atMicros, double malformedRatio) {
    if (!random.chance(lastChange.endsWith("9999") ? 0.6 : 0.2)) {
      long amount = random.oneIn(4) ? random.pick(List.of(0, 9_999)) : random.scaled(1, 9_999);
      String zeros = random.oneIn(8) && amount < 100 ? "00" : "";
      lastChange = random.pick(OPERATORS) + zeros + amount;
    }
    String change = random.chance(malformedRatio) ? malformed() : lastChange;
    StockCommand command = new StockCommand.ChangeStock(random.pick(books), change);
    return StockCommand.CODEC.at(atMicros, IntegrationStyle.WAREHOUSE, command);
  }

  private String malformed() {
    return switch (random.index(3)) {
      case 0 -> random.pick(BAD_OPERATORS) + lastChange.substring(1);
      case 1 -> random.pick(OPERATORS) + random.pick(BAD_AMOUNTS);
      default -> NearMisses.pick(random, lastChange, WELL_FORMED.asMatchPredicate().negate());
    };
  }
}
