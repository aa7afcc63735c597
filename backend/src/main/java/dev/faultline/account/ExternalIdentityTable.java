package dev.faultline.account;

import dev.faultline.infrastructure.visitor.Account;
import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.infrastructure.visitor.UserDataExportZip;
import dev.faultline.infrastructure.visitor.UserRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.support.TransactionOperations;

/// Maps identities at other services to accounts.
///
/// An identity is never matched to an existing account by its email address: the address may be
/// unverified on either side, and one person could take over the other's account.
@Repository
public final class ExternalIdentityTable implements UserRecords {

  private final JdbcClient jdbc;
  private final AccountTable accounts;
  private final TransactionOperations transactions;

  /// A user at another service, such as the `iss` and `sub` of an ID token.
  public record ExternalIdentity(String issuer, String subject) {

    /// The address that stands in for an unverified one. It is always the same for an identity, so
    /// that a course recognises a member who deletes their account and returns.
    String placeholderEmail() {
      return SecretTokens.hash(issuer + " " + subject).substring(0, 32) + "@oidc.invalid";
    }
  }

  ExternalIdentityTable(
      JdbcClient jdbc, AccountTable accounts, TransactionOperations transactions) {
    this.jdbc = jdbc;
    this.accounts = accounts;
    this.transactions = transactions;
  }

  /// The account that `identity` signs in to.
  public Optional<Account> find(ExternalIdentity identity) {
    return jdbc.sql(
            AccountTable.SELECT
                + " join external_identity e on e.visitor = a.visitor"
                + " where e.issuer = :issuer and e.subject = :subject")
        .paramSource(identity)
        .query(Account.class)
        .optional();
  }

  /// Creates a learner's account for `identity`; empty if `email` already has one.
  public Optional<Account> createAccount(ExternalIdentity identity, String email, String name) {
    return Objects.requireNonNull(
        transactions.execute(_ -> {
          Optional<Account> created = accounts.create(email, name, AccountRole.LEARNER);
          created.ifPresent(account -> connect(identity, account.id()));
          return created;
        }));
  }

  /// Lets `identity` sign in to `account`, unless it already belongs to an account.
  public void connect(ExternalIdentity identity, UUID account) {
    jdbc.sql(
            "insert into external_identity (issuer, subject, visitor) values (?, ?, ?) on conflict do nothing")
        .params(identity.issuer(), identity.subject(), account)
        .update();
  }

  /// `account` as a course may know it: with a placeholder if its address came from a provider that
  /// has not verified it. Earlier versions stored such addresses.
  public Account withoutUnverifiedEmail(Account account) {
    return jdbc.sql(
            "select issuer, subject from external_identity where visitor = ? and not is_email_verified order by issuer, subject limit 1")
        .param(account.id())
        .query(ExternalIdentity.class)
        .optional()
        .filter(_ -> accounts.passwordHash(account.id()).isEmpty())
        .map(it -> new Account(account.id(), it.placeholderEmail(), account.name(), account.role()))
        .orElse(account);
  }

  /// Records whether a sign-in verified the account's address. A verified address stays verified.
  void recordVerification(ExternalIdentity identity, boolean isVerified) {
    jdbc.sql(
            "update external_identity set is_email_verified = ? where issuer = ? and subject = ? and is_email_verified is not true")
        .params(isVerified, identity.issuer(), identity.subject())
        .update();
  }

  /// The identities that sign in to `account`.
  public List<ExternalIdentity> of(UUID account) {
    return jdbc.sql(
            "select issuer, subject from external_identity where visitor = ? order by issuer, subject")
        .param(account)
        .query(ExternalIdentity.class)
        .list();
  }

  @Override
  public List<String> tables() {
    return List.of("external_identity");
  }

  @Override
  public void export(UUID visitor, UserDataExportZip export) {
    List<List<?>> rows = new ArrayList<>();
    of(visitor).forEach(it -> rows.add(List.of(it.issuer(), it.subject())));
    if (!rows.isEmpty()) {
      rows.addFirst(List.of("service", "user id"));
      export.addTable("identities.csv", rows);
    }
  }

  @Override
  public void move(UUID from, UUID to) {
    // Only anonymous visitors are merged into others, and they have no identities.
  }

  @Override
  public void delete(UUID visitor) {
    jdbc.sql("delete from external_identity where visitor = ?").param(visitor).update();
  }
}
