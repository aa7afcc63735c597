import api.Bank;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// The monitor covers one instance, and is released before the commit.
@Service
public class MyBank implements Bank {
  private final JdbcTemplate jdbc;

  MyBank(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Override
  @Transactional
  public synchronized boolean transfer(long transferId, long fromId, long toId, int amount) {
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
    String read = "SELECT balance FROM accounts WHERE id = ?";
    return jdbc.queryForObject(read, Integer.class, id);
  }
}
