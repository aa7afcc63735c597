package dev.faultline.account;

import dev.faultline.infrastructure.storage.NamedLocks;
import dev.faultline.infrastructure.visitor.PersonalToken;
import dev.faultline.infrastructure.visitor.UserDataExportZip;
import dev.faultline.infrastructure.visitor.UserRecords;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table of personal tokens. It holds only the hashes of their secrets.
@Repository
final class PersonalTokenTable implements UserRecords {

  static final Duration TTL = Duration.ofDays(180);

  private static final String SELECT =
      "select token_hash as id, visitor, name, expires_at, last_used_at from personal_token";

  private final JdbcClient jdbc;
  private final NamedLocks locks;
  private final Clock clock;

  PersonalTokenTable(JdbcClient jdbc, NamedLocks locks, Clock clock) {
    this.jdbc = jdbc;
    this.locks = locks;
    this.clock = clock;
  }

  /// Creates a token and returns its secret. Expired tokens are deleted.
  ///
  /// @return empty if the visitor has `limit` tokens already
  Optional<String> create(UUID visitor, String name, int limit) {
    OffsetDateTime now = OffsetDateTime.now(clock);
    jdbc.sql("delete from personal_token where expires_at <= ?").param(now).update();
    return locks.inTransaction(
        "tokens " + visitor,
        () -> {
          if (of(visitor).size() >= limit) {
            return Optional.empty();
          }
          String secret = "flt_" + SecretTokens.create();
          jdbc.sql(
                  "insert into personal_token (token_hash, visitor, name, expires_at) values (?, ?, ?, ?)")
              .params(SecretTokens.hash(secret), visitor, name, now.plus(TTL))
              .update();
          return Optional.of(secret);
        });
  }

  /// Empty if the token is unknown, revoked or expired.
  Optional<PersonalToken> find(String secret) {
    return jdbc.sql(SELECT + " where token_hash = ? and expires_at > ?")
        .params(SecretTokens.hash(secret), OffsetDateTime.now(clock))
        .query(PersonalToken.class)
        .optional();
  }

  /// The visitor's valid tokens, newest first.
  List<PersonalToken> of(UUID visitor) {
    return jdbc.sql(SELECT + " where visitor = ? and expires_at > ? order by expires_at desc")
        .params(visitor, OffsetDateTime.now(clock))
        .query(PersonalToken.class)
        .list();
  }

  void recordUse(PersonalToken token) {
    jdbc.sql("update personal_token set last_used_at = ? where token_hash = ?")
        .params(OffsetDateTime.now(clock), token.id())
        .update();
  }

  void revoke(PersonalToken token) {
    jdbc.sql("delete from personal_token where token_hash = ?").param(token.id()).update();
  }

  @Override
  public List<String> tables() {
    return List.of("personal_token");
  }

  @Override
  public void export(UUID visitor, UserDataExportZip export) {
    List<List<?>> rows = new ArrayList<>();
    of(visitor)
        .forEach(it ->
            rows.add(List.of(it.name(), it.expiresAt(), Objects.toString(it.lastUsedAt(), ""))));
    if (!rows.isEmpty()) {
      rows.addFirst(List.of("name", "expires", "last used"));
      export.addTable("tokens.csv", rows);
    }
  }

  /// Tokens follow a device transfer, but are revoked at sign-in: on a shared computer, an earlier
  /// user's token would otherwise submit for the account.
  @Override
  public void move(UUID from, UUID to) {
    jdbc.sql(
            "update personal_token set visitor = ? where visitor = ? and not exists (select 1 from account a where a.visitor = ?)")
        .params(to, from, to)
        .update();
    delete(from);
  }

  @Override
  public void delete(UUID visitor) {
    jdbc.sql("delete from personal_token where visitor = ?").param(visitor).update();
  }
}
