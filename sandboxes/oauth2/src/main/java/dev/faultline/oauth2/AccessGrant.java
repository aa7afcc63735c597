package dev.faultline.oauth2;

import com.nimbusds.oauth2.sdk.Scope;

/// What a client may do on behalf of a user; all tokens from one authorization share the grant and
/// are revoked with it.
final class AccessGrant {

  private final String client;
  private final String subject;
  private final Scope scope;
  private boolean isRevoked;

  /// @param subject the user, or the client itself
  AccessGrant(String client, String subject, Scope scope) {
    this.client = client;
    this.subject = subject;
    this.scope = scope;
  }

  String client() {
    return client;
  }

  String subject() {
    return subject;
  }

  Scope scope() {
    return scope;
  }

  boolean isRevoked() {
    return isRevoked;
  }

  void revoke() {
    isRevoked = true;
  }
}
