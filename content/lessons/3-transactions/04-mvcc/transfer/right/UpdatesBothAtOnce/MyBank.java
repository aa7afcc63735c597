import api.Bank;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/// One statement changes both accounts, in the order of the primary key. An overdraft rolls back.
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
    try {
      return transaction.execute(status -> {
        jdbc.update(
            "INSERT INTO transfers (transfer_id, from_id, to_id, amount) VALUES (?, ?, ?, ?)",
            transferId,
            fromId,
            toId,
            amount);
        jdbc.update(
            "UPDATE accounts SET balance = balance + CASE id WHEN ? THEN ? ELSE ? END WHERE id IN (?, ?)",
            fromId,
            -amount,
            amount,
            Math.min(fromId, toId),
            Math.max(fromId, toId));
        String read = "SELECT balance FROM accounts WHERE id = ?";
        if (jdbc.queryForObject(read, Integer.class, fromId) < 0) {
          status.setRollbackOnly();
          return false;
        }
        return true;
      });
    } catch (DuplicateKeyException e) {
      return true;
    }
  }
}
