import api.Bank;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/// The holder of the locks waits for a connection, which a transfer that waits for the locks has.
@Service
public class MyBank implements Bank {
  private final JdbcTemplate jdbc;
  private final TransactionTemplate transaction;

  MyBank(JdbcTemplate jdbc, TransactionTemplate transaction) {
    this.jdbc = jdbc;
    this.transaction = transaction;
  }

  @Override
  @Transactional
  public boolean transfer(long transferId, long fromId, long toId, int amount) {
    balanceOf(Math.min(fromId, toId));
    balanceOf(Math.max(fromId, toId));
    TransactionTemplate audit = new TransactionTemplate(transaction.getTransactionManager());
    audit.setPropagationBehavior(TransactionTemplate.PROPAGATION_REQUIRES_NEW);
    audit.executeWithoutResult(status -> jdbc.update("INSERT INTO audit VALUES (?)", transferId));
    String count = "SELECT COUNT(*) FROM transfers WHERE transfer_id = ?";
    if (jdbc.queryForObject(count, Integer.class, transferId) > 0) {
      return true;
    }
    int balance = balanceOf(fromId);
    if (balance < amount) {
      return false;
    }
    String write = "UPDATE accounts SET balance = ? WHERE id = ?";
    jdbc.update(write, balance - amount, fromId);
    jdbc.update(write, balanceOf(toId) + amount, toId);
    jdbc.update(
        "INSERT INTO transfers (transfer_id, from_id, to_id, amount) VALUES (?, ?, ?, ?)",
        transferId,
        fromId,
        toId,
        amount);
    return true;
  }

  private int balanceOf(long id) {
    String read = "SELECT balance FROM accounts WHERE id = ? FOR UPDATE";
    return jdbc.queryForObject(read, Integer.class, id);
  }
}
