package dev.faultline.account;

import dev.faultline.content.model.Language;
import dev.faultline.infrastructure.visitor.AccountRole;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table of one-time links that set a password.
@Repository
final class PasswordLinkTable {

  private final JdbcClient jdbc;
  private final Clock clock;

  /// @param email empty for the first administrator's link
  /// @param role the least that the account has once the link is used
  record PasswordLink(String email, AccountRole role) {}

  PasswordLinkTable(JdbcClient jdbc, Clock clock) {
    this.jdbc = jdbc;
    this.clock = clock;
  }

  /// Stores a link and returns its path. Earlier links stay valid, so that a stranger cannot cancel
  /// them by requesting another.
  String create(PasswordLink link, Duration ttl, Language language) {
    String token = SecretTokens.create();
    OffsetDateTime now = OffsetDateTime.now(clock);
    jdbc.sql("delete from password_link where expires_at <= ?").param(now).update();
    jdbc.sql(
            "insert into password_link (token_hash, email, site_role, expires_at) values (?, ?, ?, ?)")
        .params(SecretTokens.hash(token), link.email(), link.role().name(), now.plus(ttl))
        .update();
    return "/" + language.code() + "/password?token=" + token;
  }

  Optional<PasswordLink> find(String token) {
    return jdbc.sql(
            "select email, site_role as role from password_link where token_hash = ? and expires_at > ?")
        .params(SecretTokens.hash(token), OffsetDateTime.now(clock))
        .query(PasswordLink.class)
        .optional();
  }

  /// The roles of the valid links for `email`.
  List<AccountRole> roles(String email) {
    return jdbc.sql("select site_role from password_link where email = ? and expires_at > ?")
        .params(email, OffsetDateTime.now(clock))
        .query(AccountRole.class)
        .list();
  }

  /// Deletes the link. Of several concurrent callers, one gets true.
  boolean redeem(String token) {
    return jdbc.sql("delete from password_link where token_hash = ?")
            .param(SecretTokens.hash(token))
            .update()
        == 1;
  }

  void revokeAll(String email) {
    jdbc.sql("delete from password_link where email = ?").param(email).update();
  }
}
