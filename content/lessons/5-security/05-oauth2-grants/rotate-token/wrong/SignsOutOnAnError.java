import api.*;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/// Treats a broken connection like a stolen token.
@Service
public class MyTokens implements Tokens {
  private final JdbcTemplate jdbc;
  private final TransactionTemplate transaction;

  MyTokens(JdbcTemplate jdbc, TransactionTemplate transaction) {
    this.jdbc = jdbc;
    this.transaction = transaction;
  }

  @Override
  public String refresh(long sessionId, String token) {
    try {
      return transaction.execute(status -> rotate(sessionId, token));
    } catch (RuntimeException e) {
      jdbc.update(
          "UPDATE sessions SET revoked = TRUE WHERE id = (SELECT session_id FROM tokens WHERE token = ? AND session_id = ?)",
          token,
          sessionId);
      throw new InvalidGrantException();
    }
  }

  private String rotate(long sessionId, String token) {
    String find = "SELECT used FROM tokens WHERE token = ? AND session_id = ? FOR UPDATE";
    List<Boolean> used = jdbc.queryForList(find, Boolean.class, token, sessionId);
    String revoked = "SELECT revoked FROM sessions WHERE id = ?";
    if (used.isEmpty() || jdbc.queryForObject(revoked, Boolean.class, sessionId)) {
      throw new InvalidGrantException();
    }
    if (used.getFirst()) {
      throw new InvalidGrantException();
    }
    jdbc.update("UPDATE tokens SET used = TRUE WHERE token = ?", token);
    String next = UUID.randomUUID().toString();
    jdbc.update("INSERT INTO tokens (token, session_id) VALUES (?, ?)", next, sessionId);
    return next;
  }
}
