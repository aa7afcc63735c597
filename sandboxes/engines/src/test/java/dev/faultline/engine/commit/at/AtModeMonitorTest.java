package dev.faultline.engine.commit.at;

import static dev.faultline.engine.commit.shop.ShopTopology.SHOP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.engine.commit.api.AtLock;
import dev.faultline.engine.commit.api.AtRow;
import dev.faultline.engine.commit.api.AtStatus;
import dev.faultline.engine.commit.api.Db;
import dev.faultline.engine.commit.api.Step;
import dev.faultline.engine.commit.shop.ShopConstants;
import dev.faultline.engine.commit.shop.ShopTopology;
import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.Broken;
import dev.faultline.sim.DiscardingDisk;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.metering.Meter;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Histories at `account`, which begins with 100. Order 1 takes 30 and a coupon.
class AtModeMonitorTest {

  private static final int ACCOUNT = ShopTopology.node(Step.PAY);
  private static final Purchase PURCHASE = new Purchase(ShopConstants.DEFAULT_ORDER, 1, false);

  private final AtModeMonitor monitor =
      new AtModeMonitor(
          ShopConstants.INITIAL_BALANCES, new FaultPlan(ShopConstants.NETWORK, List.of(), 1, 2));
  private final Db db = monitor.rows(ACCOUNT).on(new DiscardingDisk(() -> monitor.synced(ACCOUNT)));

  @BeforeEach
  void beginOrder() {
    Meter.begin(1_000_000);
    monitor.onBegin(PURCHASE);
    monitor.onCall(ACCOUNT, 1, PURCHASE.branch(Step.PAY));
  }

  @Test
  void restoredBranchMayLeaveOneMarker() {
    pay();
    deliverRollback();
    db.put("mark/1", new AtRow(0));
    commit(1, 100, 3);
    report(AtStatus.ROLLED_BACK);
    monitor.onPhase(1, AtModeOrderPhase.ROLLED_BACK, 0);

    assertThat(monitor.broken()).isNull();
    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void commitWithoutTheGlobalLockIsRejected() {
    commit(1, 70, 2);

    assertViolation("global-lock-first", "unlocked");
  }

  @Test
  void halfABranchIsRejected() {
    monitor.onPhase(1, AtModeOrderPhase.RUNNING, 1);
    commit(1, 70, 3);

    assertViolation("whole-branch", "part");
  }

  @Test
  void halfARestoreIsRejected() {
    pay();
    deliverRollback();
    commit(1, 100, 2);

    assertViolation("whole-branch", "part");
  }

  @Test
  void negativeRowOutsideLedgerIsRejected() {
    commit(AtModeServiceDatabase.NO_ORDER, 100, 0);
    monitor.onPhase(1, AtModeOrderPhase.RUNNING, 1);
    commit(1, 70, -1);

    assertViolation("conserved", "below-zero");
  }

  @Test
  void restoreOverAWriteFromOutsideIsRejected() {
    pay();
    commit(AtModeServiceDatabase.NO_ORDER, 120, 2);
    deliverRollback();
    commit(1, 100, 3);

    assertViolation("clean-restore", "dirty");
    assertThat(monitor.levels().balance()).isEqualTo(100);
  }

  @Test
  void restoreWithoutRollbackIsRejected() {
    pay();
    commit(1, 100, 3);

    assertViolation("clean-restore", "unasked");
  }

  @Test
  void dirtyOrderMayStayHalfDone() {
    pay();
    commit(AtModeServiceDatabase.NO_ORDER, 70, 9);
    deliverRollback();
    report(AtStatus.DIRTY);
    monitor.onPhase(1, AtModeOrderPhase.STUCK, 1);

    assertThat(monitor.broken()).isNull();
    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void rowThatWasWrittenBackIsNotDirty() {
    pay();
    commit(AtModeServiceDatabase.NO_ORDER, 75, 2);
    commit(AtModeServiceDatabase.NO_ORDER, 70, 2);
    deliverRollback();
    report(AtStatus.DIRTY);

    assertViolation("honest-branch", "not-dirty");
  }

  @Test
  void doneBeforeTheCommitIsRejected() {
    db.put("balance", new AtRow(70));
    report(AtStatus.DONE);

    assertViolation("honest-branch", "not-done");
  }

  @Test
  void rolledBackReportForAppliedBranchIsRejected() {
    pay();
    deliverRollback();
    report(AtStatus.ROLLED_BACK);

    assertViolation("honest-branch", "still-stands");
  }

  @Test
  void reportOfPhaseTwoBeforeTheDecisionIsRejected() {
    report(AtStatus.ROLLED_BACK);

    assertViolation("honest-branch", "undecided");
  }

  @Test
  void branchAfterItsEmptyRollbackIsRejected() {
    deliverRollback();
    report(AtStatus.ROLLED_BACK);
    commit(1, 70, 2);

    assertThat(Objects.requireNonNull(monitor.broken()).property().id()).isEqualTo("one-effect");
  }

  @Test
  void allowsAtMostFiftyRefusals() {
    monitor.onBlocked(ACCOUNT, 2, 50, 1);
    assertThat(monitor.broken()).isNull();

    monitor.onBlocked(ACCOUNT, 2, 51, 1);
    assertViolation("no-lock-cycle", "cycle");
  }

  @Test
  void abortAfterTwoRefusalsIsRejected() {
    abortAfter(2);

    assertMessage(monitor.atEnd(), "no-needless-rollback", "needless");
  }

  @Test
  void abortAfterThreeRefusalsIsAllowed() {
    abortAfter(3);

    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void abortAfterCrashIsAllowed() {
    monitor.crashed(ACCOUNT, false);
    abortAfter(0);

    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void timeoutWithoutFaultIsRejected() {
    monitor.onTimeout(ACCOUNT, 1);

    assertMessage(monitor.atEnd(), "no-needless-rollback", "silent");
  }

  @Test
  void timeoutBehindLocalLockIsAllowed() {
    monitor.onWait(ACCOUNT, 1);
    monitor.onTimeout(ACCOUNT, 1);
    monitor.onPhase(1, AtModeOrderPhase.ROLLED_BACK, 0);

    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void orderThatNeverEndsIsRejected() {
    assertMessage(monitor.atEnd(), "branches-end", "unanswered");
  }

  @Test
  void transactionThatStaysOpenIsRejectedUnlessACrashEndsIt() {
    monitor.onPhase(1, AtModeOrderPhase.ROLLED_BACK, 0);
    db.put("balance", new AtRow(70));
    assertMessage(monitor.atEnd(), "branches-end", "open");

    monitor.crashed(ACCOUNT, true);
    assertThat(monitor.atEnd()).isNull();
    assertThat(db.get("balance")).contains(new AtRow(100));
  }

  @Test
  void secondRowForOneRollbackIsRejected() {
    db.put("undo/1", new AtRow(0));
    db.put("mark/1", new AtRow(0));
    db.commit();
    monitor.onPhase(1, AtModeOrderPhase.ROLLED_BACK, 0);

    assertThat(db.keys("")).containsExactly("balance", "coupons", "mark/1", "points", "undo/1");
    assertMessage(monitor.atEnd(), "undo-purged", "kept");
  }

  @Test
  void businessRowCannotBeDeletedOrRetyped() {
    assertThatThrownBy(() -> db.delete("balance")).isInstanceOf(ApiMisuseException.class);
    assertThatThrownBy(() -> db.put("points", ShopConstants.DEFAULT_ORDER))
        .hasMessageContaining("must remain an AtRow");
  }

  private void pay() {
    monitor.onPhase(1, AtModeOrderPhase.RUNNING, 1);
    commit(1, 70, 2);
    report(AtStatus.DONE);
  }

  private void deliverRollback() {
    monitor.onPhase(1, AtModeOrderPhase.ROLLING_BACK, 1);
    monitor.onCall(ACCOUNT, 1, new AtModeMessages.Rollback(1));
  }

  private void abortAfter(int refusals) {
    for (int ticket = 0; ticket < refusals; ticket++) {
      monitor.onCall(ACCOUNT, 1, new AtModeMessages.Answer(1, ticket, AtLock.BUSY));
    }
    report(AtStatus.FAILED);
    monitor.onPhase(1, AtModeOrderPhase.ROLLED_BACK, 0);
  }

  private void commit(int order, long balance, long coupons) {
    monitor.rows(ACCOUNT).setOrder(order);
    db.put("balance", new AtRow(balance));
    db.put("coupons", new AtRow(coupons));
    db.commit();
  }

  private void report(AtStatus status) {
    monitor.sent(0, ACCOUNT, 0, SHOP, new AtModeMessages.Report(1, status));
  }

  private void assertViolation(String property, String reason) {
    assertMessage(monitor.broken(), property, reason);
  }

  private static void assertMessage(@Nullable Broken violation, String property, String reason) {
    assertThat(Objects.requireNonNull(violation).property().id()).isEqualTo(property);
    assertThat(violation.says().key()).isEqualTo("broken.at." + reason);
  }
}
