import api.Bank;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Two requests for one transfer both pass the check, and then take turns.
@Service
public class MyBank implements Bank {
  private final JdbcTemplate jdbc;

  MyBank(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Override
  @Transactional
  public boolean transfer(long transferId, long fromId, long toId, int amount) {
    String count = "SELECT COUNT(*) FROM transfers WHERE transfer_id = ?";
    if (jdbc.queryForObject(count, Integer.class, transferId) > 0) {
      return true;
    }
    balanceOf(Math.min(fromId, toId));
    balanceOf(Math.max(fromId, toId));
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
