package dev.faultline.lti;

import dev.faultline.account.AccountTable;
import dev.faultline.account.ExternalIdentityTable;
import dev.faultline.visitor.Account;
import org.springframework.stereotype.Service;

/// The accounts of platform users.
@Service
final class LtiAccountService {
  private final ExternalIdentityTable identities;
  private final AccountTable accounts;

  LtiAccountService(ExternalIdentityTable identities, AccountTable accounts) {
    this.identities = identities;
    this.accounts = accounts;
  }

  /// Finds or creates the account, and names it once the platform shares a name.
  Account of(LtiPlatform platform, LtiUser user) {
    // The prefix keeps a platform from signing in to the accounts of an OpenID Connect provider.
    ExternalIdentityTable.ExternalIdentity identity =
        new ExternalIdentityTable.ExternalIdentity("lti:" + platform.issuer(), user.subject());
    Account account =
        identities
            .find(identity)
            // Users may edit their address on a platform, so it must not reserve an account here.
            .or(() -> identities.createAccount(identity, LtiUser.placeholderEmail(), user.name()))
            .orElseThrow();
    if (user.isFallbackName(account.name()) && !user.isFallbackName(user.name())) {
      accounts.setName(account.id(), user.name());
    }
    return accounts.find(account.id()).orElseThrow();
  }
}
