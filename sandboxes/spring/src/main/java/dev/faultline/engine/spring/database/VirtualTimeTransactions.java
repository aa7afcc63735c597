package dev.faultline.engine.spring.database;

import dev.faultline.engine.spring.run.Task;
import java.sql.Connection;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Spring's transaction manager, with timeouts on the virtual clock. As in production, Spring
/// checks the deadline before each statement, and not before the commit.
public final class VirtualTimeTransactions extends JdbcTransactionManager {

  public VirtualTimeTransactions(DataSource source) {
    super(source);
  }

  @Override
  protected void doBegin(Object transaction, TransactionDefinition definition) {
    super.doBegin(transaction, definition);
    if (definition.getTimeout() != TransactionDefinition.TIMEOUT_DEFAULT) {
      JdbcTransactionObjectSupport begun = (JdbcTransactionObjectSupport) transaction;
      ConnectionHolder timed =
          new TimedHolder(begun.getConnectionHolder().getConnection(), definition.getTimeout());
      begun.setConnectionHolder(timed);
      DataSource source = Objects.requireNonNull(getDataSource());
      TransactionSynchronizationManager.unbindResource(source);
      TransactionSynchronizationManager.bindResource(source, timed);
    }
  }

  /// Replaces the holder whose deadline is on the real clock.
  private static final class TimedHolder extends ConnectionHolder {

    private final Task task = Task.current();
    private final int seconds;
    private final long deadlineMicros;

    TimedHolder(Connection connection, int seconds) {
      super(connection, /* transactionActive= */ true);
      setSynchronizedWithTransaction(true);
      this.seconds = seconds;
      deadlineMicros = task.run().scheduler().nowMicros() + seconds * 1_000_000L;
    }

    @Override
    public boolean hasTimeout() {
      return true;
    }

    @Override
    public long getTimeToLiveInMillis() {
      long millis = (deadlineMicros - task.run().scheduler().nowMicros()) / 1000;
      if (millis <= 0) {
        setRollbackOnly();
        task.run().step(task).action("step.transaction.timeout", seconds).record();
        throw new TransactionTimedOutException("Transaction timed out");
      }
      return millis;
    }
  }
}
