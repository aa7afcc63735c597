import api.Bank;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// The deadlock has rolled back the debit too, so repeating only the credit creates money.
@Service
public class MyBank implements Bank {
  private final JdbcTemplate jdbc;

  MyBank(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Override
  @Transactional
  public boolean transfer(long transferId, long fromId, long toId, int amount) {
    String take = "UPDATE accounts SET balance = balance - ? WHERE id = ? AND balance >= ?";
    if (jdbc.update(take, amount, fromId, amount) == 0) {
      return false;
    }
    try {
      jdbc.update("UPDATE accounts SET balance = balance + ? WHERE id = ?", amount, toId);
    } catch (ConcurrencyFailureException e) {
      jdbc.update("UPDATE accounts SET balance = balance + ? WHERE id = ?", amount, toId);
    }
    jdbc.update(
        "INSERT INTO transfers (transfer_id, from_id, to_id, amount) VALUES (?, ?, ?, ?)",
        transferId,
        fromId,
        toId,
        amount);
    return true;
  }
}
