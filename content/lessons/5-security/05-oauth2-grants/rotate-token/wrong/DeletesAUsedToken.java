import api.*;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Without its row, a used token looks like a guess, and the theft goes unnoticed.
@Service
public class MyTokens implements Tokens {
  private final JdbcTemplate jdbc;

  MyTokens(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Override
  @Transactional
  public String refresh(long sessionId, String token) {
    String find = "SELECT used FROM tokens WHERE token = ? AND session_id = ? FOR UPDATE";
    List<Boolean> used = jdbc.queryForList(find, Boolean.class, token, sessionId);
    String revoked = "SELECT revoked FROM sessions WHERE id = ?";
    if (used.isEmpty() || jdbc.queryForObject(revoked, Boolean.class, sessionId)) {
      throw new InvalidGrantException();
    }
    jdbc.update("DELETE FROM tokens WHERE token = ?", token);
    String next = UUID.randomUUID().toString();
    jdbc.update("INSERT INTO tokens (token, session_id) VALUES (?, ?)", next, sessionId);
    return next;
  }
}
