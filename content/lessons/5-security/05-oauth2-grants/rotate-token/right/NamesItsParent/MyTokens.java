import api.*;
import java.util.UUID;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

/// Needs no transaction: each token names its parent, and a unique key allows one child.
@Service
public class MyTokens implements Tokens {
  private final JdbcTemplate jdbc;

  MyTokens(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Override
  public String refresh(long sessionId, String token) {
    String known =
        "SELECT COUNT(*) FROM tokens t JOIN sessions s ON s.id = t.session_id WHERE t.token = ? AND s.id = ? AND NOT s.revoked";
    if (jdbc.queryForObject(known, Integer.class, token, sessionId) == 0) {
      throw new InvalidGrantException();
    }
    String next = UUID.randomUUID().toString();
    try {
      jdbc.update(
          "INSERT INTO tokens (token, session_id, parent) VALUES (?, ?, ?)",
          next,
          sessionId,
          token);
      return next;
    } catch (DuplicateKeyException e) {
      jdbc.update("UPDATE sessions SET revoked = TRUE WHERE id = ?", sessionId);
      throw new InvalidGrantException();
    }
  }
}
