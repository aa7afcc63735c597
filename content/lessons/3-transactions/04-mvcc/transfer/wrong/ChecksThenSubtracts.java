import api.Bank;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// No update is lost, but two transfers can both pass the check.
@Service
public class MyBank implements Bank {
  private final JdbcTemplate jdbc;

  MyBank(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Override
  @Transactional
  public boolean transfer(long transferId, long fromId, long toId, int amount) {
    if (balanceOf(fromId) < amount) {
      return false;
    }
    jdbc.update("UPDATE accounts SET balance = balance - ? WHERE id = ?", amount, fromId);
    jdbc.update("UPDATE accounts SET balance = balance + ? WHERE id = ?", amount, toId);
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
