package dev.faultline.engine.commit.saga;

import static dev.faultline.engine.commit.shop.ShopTopology.SHOP;
import static dev.faultline.sim.kit.PlanBuilder.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.commit.api.Saga;
import dev.faultline.engine.commit.api.SagaOutcome;
import dev.faultline.engine.commit.api.SagaResult;
import dev.faultline.engine.commit.api.Step;
import dev.faultline.engine.commit.shop.ShopConstants;
import dev.faultline.engine.commit.shop.ShopTopology;
import dev.faultline.engine.fixture.StubMarks;
import dev.faultline.sim.Broken;
import org.junit.jupiter.api.Test;

/// Histories of one order that goes pay, credit, ship, and whose shipment is the pivot.
class SagaMonitorTest {

  private static final Saga SAGA =
      new Saga(ShopConstants.DEFAULT_ORDER, SagaOrder.ROUTES.get(2), 2);

  private long nowMicros;
  private SagaMonitor monitor = newMonitor(new SagaExpectations(true, true));

  @Test
  void stepsInOrderAndTheirReportPass() {
    done(Step.PAY, Step.CREDIT, Step.SHIP);
    monitor.onReport(1, SagaOutcome.COMPLETED);

    assertThat(verdict()).isEmpty();
  }

  @Test
  void compensationsInReversePass() {
    refusedAtThePivot();
    compensated(Step.CREDIT);
    compensated(Step.PAY);
    monitor.onReport(1, SagaOutcome.CANCELLED);

    assertThat(verdict()).isEmpty();
  }

  @Test
  void stepAfterAnErrorIsTooEarly() {
    execute(Step.PAY);
    receive(Step.PAY, SagaResult.ERROR);
    execute(Step.CREDIT);

    assertThat(verdict()).isEqualTo("saga-in-order broken.saga.early");
  }

  @Test
  void refundMustWaitForTheLaterCompensation() {
    refusedAtThePivot();
    compensate(Step.CREDIT);
    receive(Step.CREDIT, SagaResult.DONE);
    compensate(Step.PAY);

    assertThat(verdict()).isEqualTo("saga-in-reverse broken.saga.not-in-reverse");
  }

  @Test
  void unrequestedStepDoesNotBlockCompensation() {
    done(Step.PAY);
    compensate(Step.CREDIT);
    compensate(Step.PAY);

    assertThat(monitor.broken()).isNull();
  }

  @Test
  void pendingPivotForbidsCompensation() {
    done(Step.PAY, Step.CREDIT);
    execute(Step.SHIP);
    compensate(Step.CREDIT);

    assertThat(verdict()).isEqualTo("saga-pivot broken.saga.pivot-open");
  }

  @Test
  void completedPivotForbidsCompensation() {
    done(Step.PAY, Step.CREDIT, Step.SHIP);
    compensate(Step.CREDIT);

    assertThat(verdict()).isEqualTo("saga-pivot broken.saga.past-pivot");
  }

  @Test
  void refusedPivotHasNoCompensation() {
    refusedAtThePivot();
    compensate(Step.SHIP);

    assertThat(verdict()).isEqualTo("saga-pivot broken.saga.no-compensation");
  }

  @Test
  void rollbackIsFinalAcrossCrash() {
    execute(Step.PAY);
    compensate(Step.PAY);
    monitor.crashed(SHOP, false);
    execute(Step.PAY);

    assertThat(verdict()).isEqualTo("saga-one-way broken.saga.turned");
  }

  @Test
  void completedRequiresAllSteps() {
    done(Step.PAY, Step.CREDIT);
    monitor.onReport(1, SagaOutcome.COMPLETED);

    assertThat(verdict()).isEqualTo("saga-truthful broken.saga.not-COMPLETED");
  }

  @Test
  void cancelledWithPendingStepFails() {
    execute(Step.PAY);
    monitor.onReport(1, SagaOutcome.CANCELLED);

    assertThat(verdict()).isEqualTo("saga-truthful broken.saga.not-CANCELLED");
  }

  @Test
  void cancelledOrderIsNotBegunAfterwards() {
    monitor.onReport(1, SagaOutcome.CANCELLED);
    execute(Step.PAY);

    assertThat(verdict()).isEqualTo("saga-truthful broken.saga.revived");
  }

  @Test
  void refusedStepMayBeRetriedAfterReport() {
    execute(Step.PAY);
    receive(Step.PAY, SagaResult.REFUSED);
    monitor.onReport(1, SagaOutcome.CANCELLED);
    execute(Step.PAY);

    assertThat(verdict()).isEmpty();
  }

  @Test
  void stuckAfterTransientErrorFails() {
    refusedAtThePivot();
    compensate(Step.CREDIT);
    receive(Step.CREDIT, SagaResult.ERROR);
    monitor.onReport(1, SagaOutcome.STUCK);

    assertThat(verdict()).isEqualTo("saga-truthful broken.saga.not-STUCK");
  }

  @Test
  void stuckOrderMayStayHalfDoneOnceItIsReported() {
    refusedAtThePivot();
    compensate(Step.CREDIT);
    monitor.exempt(1);
    receive(Step.CREDIT, SagaResult.CANNOT_COMPENSATE);
    String before = verdict();
    monitor.onReport(1, SagaOutcome.STUCK);

    assertThat(before).isEqualTo("saga-reported broken.saga.unreported");
    assertThat(verdict()).isEmpty();
  }

  @Test
  void crashExcusesOnlyAnOrderWithoutARequest() {
    monitor.crashed(SHOP, false);
    String before = verdict();
    execute(Step.PAY);

    assertThat(before).isEmpty();
    assertThat(verdict()).isEqualTo("saga-reported broken.saga.unreported");
  }

  @Test
  void reportedOrderIsStillCheckedAgainstLedger() {
    execute(Step.PAY);
    monitor.recordMove(
        ShopTopology.node(Step.PAY), 1, Step.PAY, ShopConstants.DEFAULT_ORDER.amount());
    receive(Step.PAY, SagaResult.REFUSED);
    monitor.onReport(1, SagaOutcome.CANCELLED);

    assertThat(verdict()).isEqualTo("all-or-nothing broken.shop.half");
  }

  @Test
  void orderNeedNotFinishSoonAfterFaults() {
    monitor = newMonitor(new SagaExpectations(false, false));
    done(Step.PAY);

    assertThat(verdict()).isEmpty();
  }

  @Test
  void faultFreeOrderMustNotBeCancelled() {
    done(Step.PAY);
    compensated(Step.PAY);
    monitor.onReport(1, SagaOutcome.CANCELLED);

    assertThat(verdict()).isEqualTo("saga-prompt broken.saga.needless");
  }

  @Test
  void faultFreeOrderMustEndPromptly() {
    done(Step.PAY, Step.CREDIT, Step.SHIP);
    nowMicros = SagaExpectations.PROMPT_MICROS + 1;
    monitor.onReport(1, SagaOutcome.COMPLETED);

    assertThat(verdict()).isEqualTo("saga-prompt broken.saga.slow");
  }

  @Test
  void orderWithHiddenOutcomeMayBeCancelledLate() {
    execute(Step.PAY);
    monitor.onOutcomeHidden(ShopTopology.node(Step.PAY), 1, true);
    nowMicros = SECOND;
    compensate(Step.PAY);
    receive(Step.PAY, SagaResult.COMPENSATED);
    monitor.onReport(1, SagaOutcome.CANCELLED);

    assertThat(verdict()).isEmpty();
  }

  @Test
  void requestLimitIsPerSecond() {
    for (int i = 0; i < 2 * SagaMonitor.MAX_REQUESTS; i++) {
      nowMicros = i * SECOND / SagaMonitor.MAX_REQUESTS;
      execute(Step.PAY);
    }
    Broken before = monitor.broken();
    compensate(Step.PAY);

    assertThat(before).isNull();
    assertThat(verdict()).isEqualTo("saga-no-flood broken.saga.flood");
  }

  private SagaMonitor newMonitor(SagaExpectations expectations) {
    SagaMonitor result = new SagaMonitor(ShopConstants.INITIAL_BALANCES, expectations);
    result.begin(new StubMarks(() -> nowMicros));
    result.onOrder(SAGA);
    return result;
  }

  private void refusedAtThePivot() {
    done(Step.PAY, Step.CREDIT);
    execute(Step.SHIP);
    receive(Step.SHIP, SagaResult.REFUSED);
  }

  private void done(Step... steps) {
    for (Step step : steps) {
      execute(step);
      monitor.recordMove(
          ShopTopology.node(step), 1, step, ShopConstants.DEFAULT_ORDER.quantity(step));
      receive(step, SagaResult.DONE);
    }
  }

  private void compensated(Step step) {
    compensate(step);
    monitor.recordMove(
        ShopTopology.node(step), 1, step, -ShopConstants.DEFAULT_ORDER.quantity(step));
    receive(step, SagaResult.COMPENSATED);
  }

  private void execute(Step step) {
    monitor.sent(0, SHOP, 0, ShopTopology.node(step), new SagaMessages.Execute(step, 1));
  }

  private void compensate(Step step) {
    monitor.sent(0, SHOP, 0, ShopTopology.node(step), new SagaMessages.Compensate(step, 1));
  }

  private void receive(Step step, SagaResult result) {
    monitor.arrived(SHOP, ShopTopology.node(step), new SagaMessages.Reply(result, step, 1));
  }

  /// The violation if the run ended now, or empty.
  private String verdict() {
    Broken violation = monitor.broken() == null ? monitor.atEnd() : monitor.broken();
    return violation == null ? "" : violation.property().id() + " " + violation.says().key();
  }
}
