package dev.faultline.visitor;

import dev.faultline.web.RequestRefusedException;
import java.util.Optional;
import java.util.UUID;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.web.server.context.ServerSecurityContextRepository;
import org.springframework.web.server.ServerWebExchange;

/// The sender of a request: a signed-in account, an anonymous visitor, or an unknown client. A
/// handler gets it by declaring a parameter of this type. The methods may block, so call them on a
/// virtual thread.
public final class Requester {

  private final ServerWebExchange exchange;
  private final ServerSecurityContextRepository sessions;
  private final VisitorService visitors;

  Requester(
      ServerWebExchange exchange,
      ServerSecurityContextRepository sessions,
      VisitorService visitors) {
    this.exchange = exchange;
    this.sessions = sessions;
    this.visitors = visitors;
  }

  /// The signed-in account.
  public Optional<Account> account() {
    return sessions
        .load(exchange)
        .blockOptional()
        .map(SecurityContext::getAuthentication)
        .map(authentication -> (Account) authentication.getPrincipal());
  }

  /// The signed-in account, on a route that requires one.
  public Account signedIn() {
    return account().orElseThrow(RequestRefusedException::notFound);
  }

  /// The id under which the requester's work is stored.
  public Optional<UUID> id() {
    return PersonalToken.of(exchange)
        .map(PersonalToken::visitor)
        .or(() -> account().map(Account::id))
        .or(() -> visitors.anonymous(exchange));
  }

  /// Like `id()`, but an unknown requester becomes a new visitor and gets a cookie.
  public UUID idOrNew() {
    return id().orElseGet(() -> visitors.createVisitor(exchange));
  }

  /// The key for limits per person: the id, or else the network address.
  public String limitKey() {
    return id().map(UUID::toString)
        .orElseGet(() -> VisitorService.addressOf(exchange.getRequest()));
  }

  public ServerWebExchange exchange() {
    return exchange;
  }
}
