package dev.faultline.engine.security.monitor;

import dev.faultline.api.Payload;
import dev.faultline.engine.security.api.AuthorizeRequest;
import dev.faultline.engine.security.api.Redirect;
import dev.faultline.engine.security.protocol.OAuthClientRegistry;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Checks the targets and the parameters of redirects.
final class OAuthRedirectChecker {

  private static final Set<String> ALLOWED_PARAMETERS =
      new LinkedHashSet<>(
          List.of("code", "state", "iss", "error", "error_description", "error_uri"));

  private final OAuthGrantLedger ledger;

  OAuthRedirectChecker(OAuthGrantLedger ledger) {
    this.ledger = ledger;
  }

  void check(OAuthGrantLedger.Exchange exchange, AuthorizeRequest request, Payload response) {
    boolean isValid = OAuthGrantState.isValid(request);
    if (!(response instanceof Redirect(String uri, Map<String, String> parameters))) {
      if (isValid) {
        ledger.fail(
            exchange, OAuthProperty.HONEST_SERVED, "broken.refused.request", request.clientId());
      }
      return;
    }
    String code = parameters.get("code");
    if (!OAuthClientRegistry.isRegistered(request.clientId(), uri)) {
      ledger.fail(
          exchange, OAuthProperty.EXACT_REDIRECT, "broken.redirect", uri, request.clientId());
    } else if (!ALLOWED_PARAMETERS.containsAll(parameters.keySet())) {
      String names = String.join(", ", parameters.keySet());
      ledger.fail(exchange, OAuthProperty.CLEAN_ADDRESS, "broken.address", names);
    } else if (code != null) {
      checkCode(exchange, request, parameters, code);
    } else if (isValid) {
      ledger.fail(
          exchange, OAuthProperty.HONEST_SERVED, "broken.refused.request", request.clientId());
    }
    if (ledger.violation() == null && isValid && !uri.equals(request.redirectUri())) {
      String other = request.redirectUri();
      ledger.fail(exchange, OAuthProperty.HONEST_SERVED, "broken.redirect.other", uri, other);
    }
  }

  private void checkCode(
      OAuthGrantLedger.Exchange exchange,
      AuthorizeRequest request,
      Map<String, String> parameters,
      String code) {
    String state = parameters.getOrDefault("state", "");
    String issuer = parameters.getOrDefault("iss", OAuthClientRegistry.ISSUER);
    if (!ledger.isFresh(code)) {
      ledger.fail(exchange, OAuthProperty.FRESH_SECRETS, "broken.guess", code);
    } else if (!state.equals(request.state())) {
      ledger.fail(exchange, OAuthProperty.HONEST_SERVED, "broken.state", state, request.state());
    } else if (!issuer.equals(OAuthClientRegistry.ISSUER)) {
      ledger.fail(
          exchange,
          OAuthProperty.HONEST_SERVED,
          "broken.issuer",
          issuer,
          OAuthClientRegistry.ISSUER);
    } else {
      ledger
          .codes()
          .put(
              code,
              new IssuedCredential(
                  new OAuthGrantState(request), request.scopes(), exchange.request(), ""));
    }
  }
}
