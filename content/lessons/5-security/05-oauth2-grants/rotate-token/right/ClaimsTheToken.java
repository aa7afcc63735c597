import api.*;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/// One conditional update decides who uses the token. The revocation is outside the transaction.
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
    String next = transaction.execute(status -> rotate(sessionId, token));
    if (next == null) {
      jdbc.update(
          "UPDATE sessions SET revoked = TRUE WHERE id = (SELECT session_id FROM tokens WHERE token = ? AND session_id = ?)",
          token,
          sessionId);
      throw new InvalidGrantException();
    }
    return next;
  }

  private String rotate(long sessionId, String token) {
    String claim =
        """
        UPDATE tokens SET used = TRUE WHERE token = ? AND NOT used
          AND session_id = (SELECT id FROM sessions WHERE id = ? AND NOT revoked)
        """;
    if (jdbc.update(claim, token, sessionId) == 0) {
      return null;
    }
    String next = UUID.randomUUID().toString();
    jdbc.update("INSERT INTO tokens (token, session_id) VALUES (?, ?)", next, sessionId);
    return next;
  }
}
