package dev.faultline.engine.commit.tcc;

import static dev.faultline.engine.commit.shop.ShopTopology.SHOP;
import static dev.faultline.engine.commit.shop.ShopTopology.STOCK;
import static dev.faultline.engine.commit.tcc.TccMonitor.Move.CONSUME;
import static dev.faultline.engine.commit.tcc.TccMonitor.Move.RELEASE;
import static dev.faultline.engine.commit.tcc.TccMonitor.Move.RESERVE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.commit.api.Order;
import dev.faultline.engine.commit.api.TccBranch;
import dev.faultline.engine.commit.shop.ShopConstants;
import dev.faultline.engine.commit.tcc.TccMonitor.Move;
import dev.faultline.engine.fixture.StubMarks;
import dev.faultline.sim.Broken;
import dev.faultline.sim.SentenceRenderer;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Histories of the stock, which has three books. Every order is for two.
class TccMonitorTest {

  private static final long DEADLINE = 50_000;
  private static final long EXPIRED = DEADLINE + TccMonitor.GRACE_MICROS + 1;

  private final TccMonitor monitor = new TccMonitor(ShopConstants.INITIAL_BALANCES);
  private final TccServiceState stock = monitor.service(STOCK);
  private long now;

  @BeforeEach
  void begin() {
    monitor.begin(new StubMarks(() -> now));
  }

  @Test
  void repeatedCallsWithOneEffectPass() {
    grant(1);
    sendTry(1);
    respond(new TccMessages.Yes(1));
    sendConfirm(1, CONSUME);
    sendConfirm(1);
    respond(new TccMessages.Confirmed(1));
    sendTry(1);
    respond(new TccMessages.No(1));

    assertThat(monitor.broken()).isNull();
    assertThat(monitor.levels().books()).isEqualTo(1);
  }

  @Test
  void emptyRollbackMustNotReleaseOtherReservation() {
    grant(1);

    sendCancel(2, RELEASE);

    assertViolation("tcc-own-reservation", "tcc.released-nothing");
  }

  @Test
  void consumingWithoutAReservationIsRejected() {
    sendConfirm(1, CONSUME);

    assertViolation("tcc-own-reservation", "tcc.consumed-nothing");
  }

  @Test
  void secondReservationIsRejected() {
    grant(1);

    sendTry(1, RESERVE);

    assertViolation("one-effect", "shop.reserved-twice");
  }

  @Test
  void secondConsumptionIsRejected() {
    grant(1);

    sendConfirm(1, CONSUME, CONSUME);

    assertViolation("one-effect", "tcc.consumed-twice");
  }

  @Test
  void secondReleaseIsRejected() {
    grant(1);

    sendCancel(1, RELEASE, RELEASE);

    assertViolation("one-effect", "tcc.released-twice");
  }

  @Test
  void reservationAfterAnEmptyRollbackIsRejected() {
    sendCancel(1);
    respond(new TccMessages.Cancelled(1));

    sendTry(1, RESERVE);

    assertViolation("no-late-freeze", "shop.late-freeze");
  }

  @Test
  void reservationAfterACancelThatWasNotAnsweredPasses() {
    sendCancel(1);
    monitor.crashed(STOCK, false);

    grant(1);

    assertThat(monitor.broken()).isNull();
  }

  @Test
  void reservationAfterConsumptionIsRejectedThoughConfirmWasNotAnswered() {
    grant(1);
    sendConfirm(1, CONSUME);
    monitor.crashed(STOCK, false);

    sendTry(1, RESERVE);

    assertViolation("no-late-freeze", "shop.late-freeze");
  }

  @Test
  void overReservationIsRejected() {
    grant(1);

    sendTry(2, RESERVE);

    assertViolation("conserved", "shop.overdrawn.SHIP");
  }

  @Test
  void consumingBeforeConfirmIsRejected() {
    sendTry(1, RESERVE, CONSUME);

    assertViolation("tcc-awaits-decision", "tcc.consumed-early");
  }

  @Test
  void releasingBeforeCancelIsRejectedHoweverLate() {
    grant(1);
    now = EXPIRED;

    sendTry(1, RELEASE);

    assertViolation("tcc-awaits-decision", "tcc.released-early");
  }

  @Test
  void yesForAReservationThatACrashUndidIsRejected() {
    sendTry(1);
    stock.database.atCommit(() -> monitor.onCommit(stock, RESERVE, 1));
    monitor.crashed(STOCK, true);
    monitor.synced(STOCK);

    sendTry(1);
    respond(new TccMessages.Yes(1));

    assertViolation("tcc-true-answer", "tcc.empty-yes");
  }

  @Test
  void confirmThatConsumesNothingIsRejected() {
    grant(1);

    sendConfirm(1);
    respond(new TccMessages.Confirmed(1));

    assertViolation("tcc-true-answer", "tcc.not-consumed");
  }

  @Test
  void cancelThatLeavesTheReservationIsRejected() {
    grant(1);

    sendCancel(1);
    respond(new TccMessages.Cancelled(1));

    assertViolation("tcc-true-answer", "tcc.not-released");
  }

  @Test
  void refusalInTheLastMicrosecondIsRejected() {
    now = DEADLINE - 1;

    refuse(1);

    assertViolation("tcc-grants", "tcc.needless-no");
  }

  @Test
  void refusalAtTheDeadlinePasses() {
    now = DEADLINE;

    refuse(1);

    assertThat(monitor.broken()).isNull();
  }

  @Test
  void refusalOfARepeatedTryIsRejected() {
    grant(1);

    refuse(1);

    assertViolation("tcc-grants", "tcc.no-after-yes");
  }

  @Test
  void refusalMayPersistAfterStockIsReleased() {
    grant(1);
    refuse(2);
    sendCancel(1, RELEASE);

    refuse(2);

    assertThat(monitor.broken()).isNull();
  }

  @Test
  void oneByteOverRowLimitIsRejected() {
    sendCancel(1);
    now = EXPIRED;
    grant(2);

    monitor.checkSize(stock, () -> 300);
    assertThat(monitor.broken()).isNull();
    monitor.checkSize(stock, () -> 301);

    assertViolation("tcc-fence-expires", "tcc.hoards");
  }

  @Test
  void lateCallKeepsABranchLive() {
    sendCancel(1);
    sendCancel(2);
    now = EXPIRED;
    sendCancel(2);
    grant(3);

    monitor.checkSize(stock, () -> 500);

    assertThat(monitor.broken()).isNull();
  }

  @Test
  void leftoverReservationIsRejected() {
    grant(1);

    assertThat(Objects.requireNonNull(monitor.atEnd()).property().id()).isEqualTo("thawed");
  }

  private void grant(int order) {
    sendTry(order, RESERVE);
    respond(new TccMessages.Yes(order));
  }

  private void refuse(int order) {
    sendTry(order);
    respond(new TccMessages.No(order));
  }

  private void sendTry(int order, Move... moves) {
    deliver(new TccMessages.Try(branch(order)), moves);
  }

  private void sendConfirm(int order, Move... moves) {
    deliver(new TccMessages.Confirm(branch(order)), moves);
  }

  private void sendCancel(int order, Move... moves) {
    deliver(new TccMessages.Cancel(branch(order)), moves);
  }

  private void deliver(TccMessages.Call call, Move... moves) {
    int order = call.branch().order();
    monitor.arrived(SHOP, SHOP, new Wish(new Order(order, 30, 2), 15, 50));
    monitor.arrived(STOCK, SHOP, call);
    for (Move move : moves) {
      monitor.onCommit(stock, move, order);
    }
  }

  private void respond(TccMessages.Response response) {
    monitor.sent(0, STOCK, 0, SHOP, response);
  }

  private static TccBranch branch(int order) {
    return new TccBranch(order, 2, DEADLINE);
  }

  private void assertViolation(String property, String key) {
    Broken violation = Objects.requireNonNull(monitor.broken());
    assertThat(violation.property().id()).isEqualTo(property);
    assertThat(violation.says().key()).isEqualTo("broken." + key);
    assertThat(SentenceRenderer.of("commit", Locale.ENGLISH).render(violation.says()))
        .doesNotContain("broken.", "{");
  }
}
