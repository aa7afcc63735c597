package dev.faultline.account;

import dev.faultline.visitor.Account;
import dev.faultline.visitor.Requester;
import dev.faultline.web.RequestLanguageResolver;
import dev.faultline.web.UncachedPageResponder;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// The header's link to the signed-in account, which cached pages load.
@RestController
final class AccountLinkPages {

  private final UncachedPageResponder pages;

  AccountLinkPages(UncachedPageResponder pages) {
    this.pages = pages;
  }

  /// 204 if nobody is signed in, so that the sign-in link stays.
  @GetMapping("/{language:zh|en}/account-link")
  ResponseEntity<byte[]> link(
      @PathVariable String language, Requester requester, ServerWebExchange exchange) {
    Optional<Account> account = requester.account();
    if (account.isEmpty()) {
      return ResponseEntity.noContent().cacheControl(CacheControl.noStore()).build();
    }
    exchange.getResponse().getHeaders().set("HX-Trigger", "signed-in");
    return pages.fragment(
        "fragments/page",
        "account-link",
        RequestLanguageResolver.named(language),
        Map.of("signedIn", account.get()));
  }
}
