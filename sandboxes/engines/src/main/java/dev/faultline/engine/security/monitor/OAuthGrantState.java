package dev.faultline.engine.security.monitor;

import dev.faultline.engine.security.api.AuthorizeRequest;
import dev.faultline.engine.security.api.CodeRequest;
import dev.faultline.engine.security.api.RefreshRequest;
import dev.faultline.engine.security.protocol.OAuthClientRegistry;
import dev.faultline.engine.security.protocol.SharedOAuthStore;
import dev.faultline.engine.security.protocol.ShortSecretGenerator;
import java.util.List;

/// The monitor's record of one authorization code and of the tokens issued for it.
final class OAuthGrantState {

  private static final String S256 = "S256";
  private static final long NEVER = Long.MAX_VALUE;

  private final AuthorizeRequest authorization;
  private boolean isSuspicious;
  private long reusedMicros = NEVER;
  private String newestAccess = "";

  OAuthGrantState(AuthorizeRequest authorization) {
    this.authorization = authorization;
  }

  /// Whether a request can be granted at all.
  static boolean isValid(AuthorizeRequest request) {
    return OAuthClientRegistry.isRegistered(request.clientId(), request.redirectUri())
        && hasChallenge(request);
  }

  private static boolean hasChallenge(AuthorizeRequest request) {
    return request.challengeMethod().equals(S256) && !request.challenge().isEmpty();
  }

  AuthorizeRequest authorization() {
    return authorization;
  }

  List<String> scopes() {
    return authorization.scopes();
  }

  boolean matches(CodeRequest request) {
    return hasClient(request.clientId())
        && hasRedirectUri(request.redirectUri())
        && acceptsVerifier(request.verifier());
  }

  boolean matches(RefreshRequest request) {
    return hasClient(request.clientId()) && scopes().containsAll(request.scopes());
  }

  boolean hasClient(String clientId) {
    return authorization.clientId().equals(clientId);
  }

  boolean hasRedirectUri(String redirectUri) {
    return authorization.redirectUri().equals(redirectUri);
  }

  boolean acceptsVerifier(String verifier) {
    return hasChallenge(authorization)
        && ShortSecretGenerator.s256(verifier).equals(authorization.challenge());
  }

  /// A request looked like an attack, so the server may now refuse any request for this grant.
  void markSuspicious() {
    isSuspicious = true;
  }

  boolean isSuspicious() {
    return isSuspicious;
  }

  /// A single-use credential was replayed, which revokes the whole grant.
  void markReused(long nowMicros) {
    reusedMicros = Math.min(reusedMicros, nowMicros);
  }

  boolean isReused() {
    return reusedMicros != NEVER;
  }

  /// Whether a server that responds at `nowMicros` can know of the reuse.
  boolean isKnownToBeReused(long nowMicros) {
    return isReused() && nowMicros - reusedMicros > SharedOAuthStore.OVERLAP_MICROS;
  }

  /// From now on `accessToken` is the token that must be accepted.
  void setNewestToken(String accessToken) {
    newestAccess = accessToken;
  }

  boolean isNewest(String accessToken) {
    return newestAccess.equals(accessToken);
  }
}
