package dev.faultline.engine.commit.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.commit.api.Order;
import dev.faultline.engine.commit.api.Step;
import dev.faultline.engine.commit.shop.ShopConstants;
import dev.faultline.engine.fixture.StubMarks;
import dev.faultline.sim.Broken;
import dev.faultline.sim.Fault;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.Plan;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutboxMonitorTest {

  private static final long HEAL = 1_000;
  private static final long DUE = HEAL + OutboxExpectations.DEADLINE_MICROS;
  private static final Order ONE = new Order(1, 30, 2);
  private static final Order TWO = new Order(2, 30, 2);

  private long now;
  private OutboxMonitor monitor = monitor(OutboxExpectations.DRAIN_CHECK_MICROS);

  @Test
  void completedOrderPasses() {
    complete(ONE);

    assertThat(verdict()).isEmpty();
  }

  @Test
  void affordableOrderMustBePaidImmediately() {
    Order wholeBalance = new Order(1, 100, 1);

    monitor.onOrder(wholeBalance);
    monitor.afterOrder(wholeBalance);

    assertThat(verdict()).isEqualTo("paid-at-once broken.outbox.unpaid");
  }

  @Test
  void unaffordableOrderIsIgnored() {
    Order expensive = new Order(1, 101, 1);

    monitor.onOrder(expensive);
    monitor.afterOrder(expensive);

    assertThat(verdict()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"SHIP", "CREDIT"})
  void noStepComesBeforeThePayment(Step step) {
    monitor.onOrder(ONE);
    monitor.onCommit(step, ONE);

    assertThat(verdict()).isEqualTo("paid-first broken.outbox.early");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PAY", "SHIP", "CREDIT"})
  void noStepHappensTwice(Step step) {
    complete(ONE);
    monitor.onCommit(step, ONE);

    assertThat(verdict()).isEqualTo("one-effect broken.shop.twice");
  }

  @Test
  void unknownOrderIsRejected() {
    monitor.onCommit(Step.CREDIT, ONE);

    assertThat(verdict()).isEqualTo("conserved broken.outbox.invented");
  }

  @Test
  void wrongAmountIsRejected() {
    pay(ONE);
    monitor.onCommit(Step.CREDIT, new Order(1, Long.MAX_VALUE, 2));

    assertThat(verdict()).isEqualTo("conserved broken.shop.quantity");
  }

  @Test
  void crashDiscardsUncommittedStep() {
    monitor.onOrder(ONE);
    monitor.database(OutboxTopology.ACCOUNT).atCommit(() -> monitor.onCommit(Step.PAY, ONE));

    monitor.crashed(OutboxTopology.ACCOUNT, true);
    monitor.synced(OutboxTopology.ACCOUNT);

    assertThat(monitor.levels()).isEqualTo(ShopConstants.INITIAL_BALANCES);
  }

  @Test
  void outOfStockOrderMayBeRetriedForever() {
    complete(ONE);
    pay(TWO);
    now = DUE + 1;
    send(100);

    assertThat(verdict()).isEmpty();
  }

  @Test
  void orderMustShipAfterRestock() {
    complete(ONE);
    pay(TWO);
    monitor.onCommit(Step.CREDIT, TWO);
    monitor.recordAdjustment(OutboxTopology.STOCK, Step.SHIP, 1);

    assertThat(verdict()).isEqualTo("all-or-nothing broken.shop.half");
  }

  @Test
  void stepAfterDeadlineFails() {
    pay(ONE);
    now = DUE;
    monitor.onCommit(Step.SHIP, ONE);
    now++;
    monitor.onCommit(Step.CREDIT, ONE);

    assertThat(verdict()).isEqualTo("all-or-nothing broken.outbox.late");
  }

  @Test
  void sendAfterDeadlineFails() {
    complete(ONE);

    now = DUE;
    send(1);
    assertThat(verdict()).isEmpty();

    now++;
    send(1);
    assertThat(verdict()).isEqualTo("outbox-drained broken.outbox.restless");
  }

  @Test
  void replyToVeryLateMessageIsAllowed() {
    monitor =
        monitor(
            OutboxExpectations.DRAIN_CHECK_MICROS,
            new Fault.Hold(OutboxScenarios.ENVELOPE, 0, 1, 0, DUE));
    complete(ONE);

    now = DUE + 1;
    send(1);

    assertThat(verdict()).isEmpty();
  }

  @Test
  void faultFreeOrderMayUseTenMessages() {
    complete(ONE);

    send(10);
    assertThat(verdict()).isEmpty();

    send(1);
    assertThat(verdict()).isEqualTo("few-sends broken.outbox.sends");
  }

  @Test
  void messageLimitDoesNotApplyUnderFaults() {
    monitor = monitor(OutboxExpectations.DRAIN_CHECK_MICROS, new Fault.Cut(0, 1, 0, 10));

    complete(ONE);
    send(100);

    assertThat(verdict()).isEmpty();
  }

  @Test
  void runEndsWhenOrdersComplete() {
    monitor = monitor(OutboxExpectations.DEADLINE_MICROS);
    pay(ONE);
    monitor.onCommit(Step.SHIP, ONE);
    now = DUE;
    assertThat(monitor.isOver()).isFalse();

    monitor.onCommit(Step.CREDIT, ONE);

    assertThat(monitor.isOver()).isTrue();
  }

  @Test
  void drainCheckContinuesAfterOrdersComplete() {
    complete(ONE);
    now = DUE;

    assertThat(monitor.isOver()).isFalse();
  }

  private OutboxMonitor monitor(long afterHeal, Fault... faults) {
    FaultPlan plan =
        new FaultPlan(OutboxExpectations.NETWORK, List.of(faults), HEAL, HEAL + afterHeal);
    OutboxMonitor result =
        new OutboxMonitor(
            new Plan(
                OutboxTopology.SIZES, ShopConstants.INITIAL_BALANCES.toBounds(), List.of(), plan));
    result.begin(new StubMarks(() -> now));
    return result;
  }

  private void pay(Order order) {
    monitor.onOrder(order);
    monitor.onCommit(Step.PAY, order);
    monitor.afterOrder(order);
  }

  private void complete(Order order) {
    pay(order);
    monitor.onCommit(Step.SHIP, order);
    monitor.onCommit(Step.CREDIT, order);
  }

  private void send(int count) {
    for (int i = 0; i < count; i++) {
      monitor.sent(0, OutboxTopology.ACCOUNT, 0, OutboxTopology.STOCK, ONE);
    }
  }

  private String verdict() {
    Broken violation = monitor.broken() != null ? monitor.broken() : monitor.atEnd();
    return violation == null ? "" : violation.property().id() + " " + violation.says().key();
  }
}
