package api;

/// Rotates refresh tokens. A session's tokens are one family, and each works once.
///
/// The database has these tables, with one token for each session:
///
/// ```sql
/// CREATE TABLE sessions (id BIGINT PRIMARY KEY, revoked BOOLEAN NOT NULL DEFAULT FALSE);
/// CREATE TABLE tokens (token VARCHAR(100) PRIMARY KEY,
///   session_id BIGINT NOT NULL, used BOOLEAN NOT NULL DEFAULT FALSE);
/// ```
public interface Tokens {

  /// Uses up a token, and returns its successor. A token that comes a second time may be stolen, so
  /// it ends its session.
  ///
  /// @throws InvalidGrantException if the token is used or not of this session, or if the session
  ///   has ended. After any other exception, the client tries again
  String refresh(long sessionId, String token) throws InvalidGrantException;
}
