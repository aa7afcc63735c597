package dev.faultline.engine.spring;

import static dev.faultline.engine.spring.script.Disturbance.Kind.CRASH;
import static dev.faultline.engine.spring.script.Disturbance.Kind.DELAY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.spring.database.Connections;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/// The waits that end on the virtual clock: for a pooled connection, and for a transaction.
class TimeoutsTest {

  private static final int POOL = Connections.DEFAULT_POOL_SIZE;

  static class NestsTransactions extends TransactionsTest.Plain {
    @Autowired TransactionTemplate inner;

    /// Holds as many connections as the number of the user.
    @Override
    @Transactional
    public boolean buy(long user, long item) {
      inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
      return nest(user - 1, user, item);
    }

    private boolean nest(long depth, long user, long item) {
      return depth == 0
          ? super.buy(user, item)
          : Boolean.TRUE.equals(inner.execute(_ -> nest(depth - 1, user, item)));
    }
  }

  @Test
  void newTransactionTimesOutOnAPoolThatItsOuterOnesHold() {
    var played = new ScriptedSale().buy(POOL + 1, 3).run(NestsTransactions.class);

    assertThat(played.message())
        .contains("CannotCreateTransactionException", "request timed out after 30000ms");
    assertThat(String.join("\n", played.steps()))
        .containsSubsequence("exhausted, with 10 in use", "no connection within 30 seconds");
  }

  @Test
  void onlyTheSameInstanceWaitsForAConnection() {
    var played = exhaustOnePool().run(NestsTransactions.class);

    assertThat(played.message()).isEmpty();
    assertThat(played.steps())
        .filteredOn(it -> it.contains("connection"))
        .singleElement()
        .asString()
        .contains("Request 3", "Waits for a connection");
  }

  @Test
  void crashEndsTheWaitForAConnection() {
    var played = exhaustOnePool().disturb(1, 1, CRASH, 0).run(NestsTransactions.class);

    assertThat(played.message()).isEmpty();
    assertThat(played.steps()).noneMatch(it -> it.contains("no connection within"));
  }

  private static ScriptedSale exhaustOnePool() {
    return new ScriptedSale().buy(POOL, 3).buy(1, 3).buy(2, 3).disturb(1, 0, DELAY, 500);
  }

  static class HasATimeout extends TransactionsTest.Plain {
    @Override
    @Transactional(timeout = 2)
    public boolean buy(long user, long item) {
      return super.buy(user, item);
    }
  }

  @Test
  void statementAfterTheTimeoutRollsTheTransactionBack() {
    var played = new ScriptedSale().buy(1, 3).disturb(1, 0, DELAY, 2_500).run(HasATimeout.class);

    assertThat(played.message()).isEmpty();
    assertThat(String.join("\n", played.steps()))
        .containsSubsequence("timeout of 2 s", "ROLLBACK", "TransactionTimedOut", "COMMIT");
  }

  @Test
  void timeoutCancelsAWaitForALockButNotTheCommit() {
    var played =
        new ScriptedSale().buy(1, 3).buy(2, 3).disturb(1, 2, DELAY, 2_500).run(HasATimeout.class);

    assertThat(played.message()).isEmpty();
    assertThat(String.join("\n", played.steps()))
        .containsSubsequence("Waits for Request 1", "QueryTimeoutException", "Request 1: COMMIT");
  }
}
