package dev.faultline.engine.commit.outbox;

import static dev.faultline.sim.kit.PlanBuilder.MILLI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.engine.commit.api.Order;
import dev.faultline.engine.commit.api.OutboxContext;
import dev.faultline.engine.commit.api.OutboxService;
import dev.faultline.engine.commit.shop.LedgerEntry;
import dev.faultline.engine.commit.shop.ShopBalances;
import dev.faultline.engine.commit.shop.ShopConstants;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutboxRoleTest {

  private static final RunOptions PANEL = new RunOptions(1_000_000, true, 400);

  private final Engine engine = Engines.named("commit");

  @Test
  void oneOrderTakesFourMessagesAndTerminates() {
    RunResult result = run(preset("outbox-shop"));

    assertThat(result.isTruncated()).isFalse();
    assertThat(labels(result, TraceEvent.Kind.SEND))
        .containsExactly("Event #1", "Event #1", "Ack #1", "Ack #1");
    assertThat(lastLevels(result)).isEqualTo(new ShopBalances(70, 2, 30));
  }

  @Test
  void lostReplyCausesRetryAndCreditsOnce() {
    RunResult result = run(preset("outbox-lost-reply"));

    assertThat(labels(result, TraceEvent.Kind.SEND)).hasSize(6);
    assertThat(labels(result, TraceEvent.Kind.EXECUTE))
        .containsExactly("order #1", "pay #1", "ship #1", "credit #1");
  }

  @Test
  void oversoldOrderWaitsForTheDelivery() {
    RunResult result = run(preset("outbox-oversold"));

    assertThat(labels(result, TraceEvent.Kind.EXECUTE)).endsWith("short #2", "+2", "ship #2");
    assertThat(view(result).indicators())
        .extracting(View.Lamp::says)
        .containsExactly(Sentence.of("lamp.oversold.says", 2, 1));
  }

  @Test
  void outOfStockOrderIsRetriedWithBackoff() {
    RunResult result = run(planWith(new Operation(0, OutboxTopology.ACCOUNT, "#2 40 4")));

    assertThat(trace(result).events())
        .filteredOn(event -> event.content().equals("short #2") && event.timeMicros() < 6_000_000)
        .extracting(event -> event.timeMicros() / MILLI)
        .containsExactly(2L, 17L, 77L, 317L, 1_277L, 5_117L);
  }

  @Test
  void stripShowsRowsInProgressAndThenDone() {
    List<View.Strip> strips =
        view(run(preset("outbox-shop"))).strips().stream()
            .filter(strip -> strip.name().key().equals("strip.outbox"))
            .toList();

    assertThat(strips)
        .extracting(strip -> strip.pieces().stream().map(View.Piece::says).toList())
        .containsExactly(
            List.of(),
            List.of("piece.outbox.open", "piece.outbox.open"),
            List.of("piece.outbox.done", "piece.outbox.open"),
            List.of("piece.outbox.done", "piece.outbox.done"));
  }

  @Test
  void rollbackRestoresAvailableBalance() {
    List<Boolean> results = new ArrayList<>();
    OutboxService service =
        new OutboxService() {
          @Override
          public void onOrder(Order order, OutboxContext context) {
            results.add(context.apply(order));
            results.add(context.apply(order));
            context.db().rollBack();
            results.add(context.apply(order));
            context.db().commit();
          }

          @Override
          public void onMessage(NodeId from, Payload message, OutboxContext context) {}
        };
    Plan plan = planWith(new Operation(0, OutboxTopology.ACCOUNT, "#1 60 1"));

    RunResult result = engine.run(spec(plan), () -> service, PANEL);

    assertThat(results).containsExactly(true, false, true);
    assertThat(lastLevels(result)).isEqualTo(new ShopBalances(40, 3, 0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "+2", "#1 -30 1", "#1 99999999999999999999 1", "#1 30 0"})
  void accountTakesOnlyOrders(String text) {
    assertThatThrownBy(() -> run(planWith(new Operation(0, OutboxTopology.ACCOUNT, text))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageEndingWith("for example '#7 30 2'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "+", "+0", "-2", "+-2", "+9999999999", "#1 30 1"})
  void stockTakesOnlyDeliveries(String text) {
    assertThatThrownBy(() -> run(planWith(new Operation(0, OutboxTopology.STOCK, text))))
        .hasMessageEndingWith("write it as '+<books>', for example '+2'");
  }

  @Test
  void rejectsDuplicateOrderId() {
    Plan plan = planWith(new Operation(0, 0, "#1 30 1"), new Operation(1, 0, "#1 20 1"));

    assertThatThrownBy(() -> run(plan)).hasMessageContaining("give it an id of its own");
  }

  @Test
  void rejectsPlanWithWrongTopology() {
    Plan other = new Plan(List.of(1, 2), List.of(), FaultPlan.byHand(ShopConstants.NETWORK));

    assertThatThrownBy(() -> run(other)).hasMessageStartingWith("an outbox has sizes [1, 1, 1]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"out/1/SHIP = Deleted()", "Letter(message=(", "x(#", "short #"})
  void strategyLogLinesAreNotInterpreted(String line) {
    TraceEvent log = new TraceEvent(0, TraceEvent.Kind.LOG, 0, -1, -1, "", line);
    Trace trace =
        new Trace(
            Trace.FORMAT, "commit", 1, OutboxRole.ID, "", List.of("account"), List.of(log), 0);

    View view = engine.view(trace);

    assertThat(view.rows().getFirst().says().key()).isEqualTo("event.LOG");
    assertThat(view.strips()).isEmpty();
  }

  private Plan preset(String name) {
    return engine.preset(name).orElseThrow().plan();
  }

  private Plan planWith(Operation... operations) {
    return preset("outbox-shop").with(List.of(operations));
  }

  private static RunSpec spec(Plan plan) {
    return new RunSpec(OutboxRole.ID, "by-hand", plan, RandomSource.ofSeed(0));
  }

  private RunResult run(Plan plan) {
    return engine.run(spec(plan), engine.plain(OutboxRole.ID), PANEL);
  }

  private static Trace trace(RunResult result) {
    return Objects.requireNonNull(result.trace());
  }

  private View view(RunResult result) {
    return engine.view(trace(result));
  }

  private List<String> labels(RunResult result, TraceEvent.Kind kind) {
    return view(result).rows().stream()
        .filter(row -> row.kind() == kind)
        .map(View.Row::label)
        .toList();
  }

  private static ShopBalances lastLevels(RunResult result) {
    return trace(result).events().stream()
        .flatMap(event -> LedgerEntry.of(event).stream())
        .toList()
        .getLast()
        .levels();
  }
}
