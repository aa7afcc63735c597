import api.Bank;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/// Lets deadlocks happen, and repeats the whole transaction. A unique key stops a repeated request.
@Service
public class MyBank implements Bank {
  private final JdbcTemplate jdbc;
  private final TransactionTemplate transaction;

  MyBank(JdbcTemplate jdbc, TransactionTemplate transaction) {
    this.jdbc = jdbc;
    this.transaction = transaction;
  }

  @Override
  public boolean transfer(long transferId, long fromId, long toId, int amount) {
    while (true) {
      try {
        return transaction.execute(status -> {
          boolean isMade = move(transferId, fromId, toId, amount);
          if (!isMade) {
            status.setRollbackOnly();
          }
          return isMade;
        });
      } catch (DuplicateKeyException e) {
        return true;
      } catch (ConcurrencyFailureException e) {
        // The database has rolled the victim of a deadlock back, so it can start again.
      }
    }
  }

  private boolean move(long transferId, long fromId, long toId, int amount) {
    jdbc.update(
        "INSERT INTO transfers (transfer_id, from_id, to_id, amount) VALUES (?, ?, ?, ?)",
        transferId,
        fromId,
        toId,
        amount);
    String take = "UPDATE accounts SET balance = balance - ? WHERE id = ? AND balance >= ?";
    if (jdbc.update(take, amount, fromId, amount) == 0) {
      return false;
    }
    jdbc.update("UPDATE accounts SET balance = balance + ? WHERE id = ?", amount, toId);
    return true;
  }
}
