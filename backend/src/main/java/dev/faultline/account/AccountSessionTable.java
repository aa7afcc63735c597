package dev.faultline.account;

import dev.faultline.infrastructure.visitor.Account;
import dev.faultline.infrastructure.visitor.UserDataExportZip;
import dev.faultline.infrastructure.visitor.UserRecords;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table of sessions. Deleting a row signs that browser out at its next request. The column
/// `visitor` holds the account's id.
@Repository
final class AccountSessionTable implements UserRecords {

  static final Duration TTL = Duration.ofDays(30);

  private static final int MAX_PER_ACCOUNT = 20;
  private static final int MAX_USER_AGENT = 200;

  private final JdbcClient jdbc;
  private final Clock clock;
  private final PersonalTokenTable personalTokens;

  /// @param id the hash of the session's token
  record AccountSession(String id, String userAgent, Instant signedInAt) {}

  AccountSessionTable(JdbcClient jdbc, Clock clock, PersonalTokenTable personalTokens) {
    this.jdbc = jdbc;
    this.clock = clock;
    this.personalTokens = personalTokens;
  }

  /// Starts a session and returns its token. Expired and surplus sessions are deleted.
  String create(UUID account, String userAgent) {
    String token = SecretTokens.create();
    jdbc.sql("delete from account_session where visitor = ? and created_at <= ?")
        .params(account, oldest())
        .update();
    of(account).stream().skip(MAX_PER_ACCOUNT - 1).forEach(it -> revoke(account, it.id()));
    String agent = userAgent.substring(0, Math.min(userAgent.length(), MAX_USER_AGENT));
    jdbc.sql(
            "insert into account_session (token_hash, visitor, user_agent, created_at) values (?, ?, ?, ?)")
        .params(SecretTokens.hash(token), account, agent, OffsetDateTime.now(clock))
        .update();
    return token;
  }

  Optional<Account> accountOf(String token) {
    return jdbc.sql(
            AccountTable.SELECT
                + " join account_session s on s.visitor = a.visitor"
                + " where s.token_hash = ? and s.created_at > ?")
        .params(SecretTokens.hash(token), oldest())
        .query(Account.class)
        .optional();
  }

  /// The account's live sessions, newest first.
  List<AccountSession> of(UUID account) {
    return jdbc.sql(
            """
            select token_hash as id, user_agent, created_at as signed_in_at from account_session
            where visitor = ? and created_at > ? order by created_at desc
            """)
        .params(account, oldest())
        .query(AccountSession.class)
        .list();
  }

  /// Whether the account had that session.
  boolean revoke(UUID account, String id) {
    return jdbc.sql("delete from account_session where visitor = ? and token_hash = ?")
            .params(account, id)
            .update()
        > 0;
  }

  /// Ends all of the account's sessions, and revokes the personal tokens that they could create.
  void signOutEverywhere(UUID account) {
    delete(account);
    personalTokens.delete(account);
  }

  void revokeToken(String token) {
    jdbc.sql("delete from account_session where token_hash = ?")
        .param(SecretTokens.hash(token))
        .update();
  }

  @Override
  public List<String> tables() {
    return List.of("account_session");
  }

  @Override
  public void export(UUID visitor, UserDataExportZip export) {
    List<List<?>> rows = new ArrayList<>();
    of(visitor).forEach(it -> rows.add(List.of(it.signedInAt(), it.userAgent())));
    if (!rows.isEmpty()) {
      rows.addFirst(List.of("signed in", "browser"));
      export.addTable("sessions.csv", rows);
    }
  }

  @Override
  public void move(UUID from, UUID to) {
    // Only anonymous visitors are merged into others, and they have no sessions.
  }

  @Override
  public void delete(UUID visitor) {
    jdbc.sql("delete from account_session where visitor = ?").param(visitor).update();
  }

  /// The cutoff for expiry: a session that was created at or before this time has expired.
  private OffsetDateTime oldest() {
    return OffsetDateTime.now(clock).minus(TTL);
  }
}
