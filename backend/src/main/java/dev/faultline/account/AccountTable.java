package dev.faultline.account;

import dev.faultline.infrastructure.visitor.Account;
import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.infrastructure.visitor.UserDataExportZip;
import dev.faultline.infrastructure.visitor.UserRecords;
import dev.faultline.infrastructure.web.RequestRefusedException;
import java.time.Clock;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table of accounts. An account's id is in the column `visitor`, because other tables identify
/// accounts and anonymous visitors by the same kind of id.
@Repository
public final class AccountTable implements UserRecords {

  /// Selects the components of an [Account] from the table, whose alias is `a`.
  static final String SELECT =
      "select a.visitor as id, a.email, a.name, a.site_role as role from account a";

  private final JdbcClient jdbc;
  private final Clock clock;

  AccountTable(JdbcClient jdbc, Clock clock) {
    this.jdbc = jdbc;
    this.clock = clock;
  }

  /// The account with this id.
  public Optional<Account> find(UUID id) {
    return jdbc.sql(SELECT + " where visitor = ?").param(id).query(Account.class).optional();
  }

  /// The account with this normalised address.
  public Optional<Account> withEmail(String email) {
    return jdbc.sql(SELECT + " where email = ?").param(email).query(Account.class).optional();
  }

  /// Creates an account without a password; empty if the address is taken.
  public Optional<Account> create(String email, String name, AccountRole role) {
    Account account = new Account(UUID.randomUUID(), email, name, role);
    int rows =
        jdbc.sql(
                """
                insert into account (visitor, email, name, site_role, created_at)
                values (?, ?, ?, ?, ?) on conflict do nothing
                """)
            .params(account.id(), email, name, role.name(), OffsetDateTime.now(clock))
            .update();
    return rows == 1 ? Optional.of(account) : Optional.empty();
  }

  /// The first `limit` accounts whose address or name contains `text`, staff first.
  List<Account> search(String text, int limit) {
    return jdbc.sql(
            SELECT
                + " where position(:text in email) > 0 or position(:text in lower(name)) > 0"
                + " order by site_role, email limit :limit")
        .param("text", AccountFields.normalisedEmail(text))
        .param("limit", limit)
        .query(Account.class)
        .list();
  }

  boolean hasAdministrator() {
    return jdbc.sql("select count(*) from account where site_role = 'ADMINISTRATOR'")
            .query(Integer.class)
            .single()
        > 0;
  }

  Optional<String> passwordHash(UUID id) {
    return jdbc.sql(
            "select password_hash from account where visitor = ? and password_hash is not null")
        .param(id)
        .query(String.class)
        .optional();
  }

  void setPasswordHash(UUID id, String hash) {
    jdbc.sql("update account set password_hash = ? where visitor = ?").params(hash, id).update();
  }

  void setRole(UUID id, AccountRole role) {
    jdbc.sql("update account set site_role = ? where visitor = ?").params(role.name(), id).update();
  }

  /// False if the address is taken.
  boolean setEmail(UUID id, String email) {
    return jdbc.sql(
                "update account set email = ? where visitor = ? and not exists (select 1 from account where email = ?)")
            .params(email, id, email)
            .update()
        == 1;
  }

  public void setName(UUID id, String name) {
    jdbc.sql("update account set name = ? where visitor = ?").params(name, id).update();
  }

  @Override
  public List<String> tables() {
    return List.of("account");
  }

  @Override
  public void export(UUID visitor, UserDataExportZip export) {
    find(visitor)
        .ifPresent(it ->
            export.addTable(
                "account.csv",
                List.of(
                    List.of("email", "name", "role"), List.of(it.email(), it.name(), it.role()))));
  }

  @Override
  public void move(UUID from, UUID to) {
    // Only anonymous visitors are merged into others, and they have no row here.
  }

  @Override
  public void delete(UUID visitor) {
    if (find(visitor).filter(it -> it.role() == AccountRole.ADMINISTRATOR).isPresent()) {
      requireAnotherAdministrator();
    }
    jdbc.sql(
            "delete from password_link where email in (select email from account where visitor = ?)")
        .param(visitor)
        .update();
    jdbc.sql("delete from account where visitor = ?").param(visitor).update();
  }

  /// The lock keeps two administrators from leaving at the same time.
  private void requireAnotherAdministrator() {
    List<UUID> administrators =
        jdbc.sql(
                "select visitor from account where site_role = 'ADMINISTRATOR' order by visitor for update")
            .query(UUID.class)
            .list();
    if (administrators.size() < 2) {
      throw RequestRefusedException.of(HttpStatus.CONFLICT, "only-administrator");
    }
  }
}
