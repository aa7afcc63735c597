package dev.faultline.engine.commit.proxy;

import static dev.faultline.engine.commit.proxy.TransactionProxyMessages.PROXY;
import static dev.faultline.engine.commit.shop.ShopTopology.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.commit.api.Order;
import dev.faultline.engine.commit.api.Statement;
import dev.faultline.engine.commit.api.Step;
import dev.faultline.engine.commit.shop.LedgerEntry;
import dev.faultline.engine.commit.shop.ShopBalances;
import dev.faultline.engine.commit.shop.ShopConstants;
import dev.faultline.engine.fixture.StubMarks;
import dev.faultline.sim.Broken;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TransactionProxyMonitorTest {

  private static final long MILLI = 1_000;
  private static final Order ONE = new Order(1, 30, 1);
  private static final Order TWO = new Order(2, 30, 1);

  private final TransactionProxyMonitor monitor =
      new TransactionProxyMonitor(ShopConstants.INITIAL_BALANCES, 2, 1_000 * MILLI);
  private long timeMicros;

  TransactionProxyMonitorTest() {
    monitor.begin(new StubMarks(() -> timeMicros));
    monitor.recordOrder(SHOP, ONE);
    monitor.recordOrder(SHOP, TWO);
  }

  @Test
  void connectionMayBeReusedAfterReset() {
    commit(ONE);
    monitor.onEndResponse(1, true);
    monitor.onReset(0);
    run(0, TWO, 1);
    monitor.afterCallback();

    assertThat(monitor.broken()).isNull();
    assertThat(monitor.levels()).isEqualTo(new ShopBalances(70, 2, 30));
  }

  @Test
  void secondConnectionOfOneXidIsRejected() {
    run(0, ONE, 1);
    run(1, ONE, 2);

    assertViolation("pinned", "moved");
  }

  @Test
  void secondXidOnOneConnectionIsRejected() {
    run(0, ONE, 1);
    run(0, TWO, 1);

    assertViolation("pinned", "shared");
  }

  @Test
  void duplicateExecutionIsRejected() {
    run(0, ONE, 1);
    run(0, ONE, 1);

    assertViolation("statements-in-turn", "twice");
  }

  @Test
  void outOfOrderStatementIsRejected() {
    run(0, ONE, 2);

    assertViolation("statements-in-turn", "early");
  }

  @Test
  void changedStatementIsRejected() {
    monitor.onStatement(TransactionProxyMessages.statement(ONE, 1));
    monitor.onExecute(0, new Statement(1, 1, Step.PAY, 1));

    assertViolation("statements-in-turn", "invented");
  }

  @Test
  void sessionThatWasNotResetIsRejected() {
    commit(ONE);
    run(0, TWO, 1);

    assertViolation("clean-session", "dirty");
  }

  @Test
  void resetWithinATransactionIsRejected() {
    run(0, ONE, 1);
    monitor.onReset(0);

    assertViolation("clean-session", "reset");
  }

  @Test
  void statementAfterTheCommitIsRejected() {
    commit(ONE);
    run(1, ONE, 1);

    assertViolation("nothing-reopened", "after.COMMITTED");
  }

  @Test
  void statementAfterRollbackIsRejected() {
    monitor.onEndRequest(1, false);
    run(0, ONE, 1);

    assertViolation("nothing-reopened", "after.ROLLED_BACK");
  }

  @Test
  void continuingAfterRestartIsRejected() {
    run(0, ONE, 1);
    monitor.onDatabaseRestart();
    run(0, ONE, 2);

    assertViolation("nothing-reopened", "after.LOST");
  }

  @Test
  void unrequestedCommitIsRejected() {
    run(0, ONE, 1);
    monitor.onCommit(0);

    assertViolation("commit-on-request", "unasked");
  }

  @Test
  void rollbackJustBeforeIdleTimeoutIsRejected() {
    run(0, ONE, 1);
    timeMicros = 50 * MILLI;
    monitor.onStatement(TransactionProxyMessages.statement(ONE, 1));
    timeMicros = 150 * MILLI - 1;
    monitor.onRollback(0);

    assertViolation("rollback-for-cause", "hasty");
  }

  @Test
  void idleTimeoutMayBeDetectedAtNextStatement() {
    run(0, ONE, 1);
    timeMicros = 100 * MILLI;
    monitor.onStatement(TransactionProxyMessages.statement(ONE, 2));
    monitor.onRollback(0);
    monitor.afterCallback();

    assertThat(monitor.broken()).isNull();
  }

  @Test
  void responseWhileTransactionIsOpenIsRejected() {
    run(0, ONE, 1);
    monitor.onEndRequest(1, false);
    monitor.onEndResponse(1, false);

    assertViolation("true-ending", "still-open");
  }

  @Test
  void reportingLostTransactionAsCommittedIsRejected() {
    run(0, ONE, 1);
    monitor.onDatabaseRestart();
    monitor.onEndResponse(1, true);

    assertViolation("true-ending", "said-committed");
  }

  @Test
  void reportingCommitAsRollbackIsRejected() {
    commit(ONE);
    monitor.onEndResponse(1, false);

    assertViolation("true-ending", "said-rolled-back");
  }

  @Test
  void waitingDespiteFreeConnectionIsRejected() {
    run(0, ONE, 1);
    monitor.onStatement(TransactionProxyMessages.statement(TWO, 1));
    monitor.afterCallback();

    assertViolation("no-needless-wait", "waits");
  }

  @Test
  void withholdingRunnableStatementIsRejected() {
    monitor.onStatement(TransactionProxyMessages.statement(ONE, 2));
    run(0, ONE, 1);
    monitor.afterCallback();

    assertViolation("no-needless-wait", "stalls");
  }

  @Test
  void xidIdleBeforeItsStartMayBeAbandoned() {
    monitor.onStatement(TransactionProxyMessages.statement(ONE, 2));
    timeMicros = 100 * MILLI;
    monitor.onStatement(TransactionProxyMessages.statement(ONE, 1));
    timeMicros++;
    monitor.afterCallback();

    assertThat(monitor.broken()).isNull();
  }

  @Test
  void idleLimitIsInclusive() {
    run(0, ONE, 1);
    timeMicros = 200 * MILLI;
    assertThat(monitor.isInTime()).isTrue();

    timeMicros++;

    assertThat(monitor.isInTime()).isFalse();
    assertViolation("idle-limit", "idle");
  }

  @Test
  void orphanIsDetectedAtEndOfRun() {
    run(0, ONE, 1);

    assertThat(monitor.atEnd()).isNotNull();
    assertViolation("idle-limit", "idle");
  }

  @Test
  void recentTransactionMayHoldLockAtEndOfRun() {
    timeMicros = 900 * MILLI;
    run(0, ONE, 1);
    monitor.recordHold(PROXY, 1, Step.PAY, LedgerEntry.Kind.LOCK);

    assertThat(monitor.atEnd()).isNull();
  }

  private void run(int connection, Order order, int number) {
    monitor.onStatement(TransactionProxyMessages.statement(order, number));
    monitor.onExecute(connection, TransactionProxyMessages.statement(order, number));
  }

  private void commit(Order order) {
    IntStream.of(1, 2, 3).forEach(number -> run(0, order, number));
    monitor.onEndRequest(order.id(), true);
    monitor.onCommit(0);
    monitor.onCommitted(
        order.id(),
        Stream.of(1, 2, 3).map(n -> TransactionProxyMessages.statement(order, n)).toList());
  }

  private void assertViolation(String property, String reason) {
    Broken violation = Objects.requireNonNull(monitor.broken());
    assertThat(violation.property().id()).isEqualTo(property);
    assertThat(violation.says().key()).isEqualTo("broken.proxy." + reason);
  }
}
