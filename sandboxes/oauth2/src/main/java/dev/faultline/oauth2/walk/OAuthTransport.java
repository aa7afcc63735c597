package dev.faultline.oauth2.walk;

/// Sends requests to the authorization server over HTTP.
@FunctionalInterface
public interface OAuthTransport {

  /// Sends `request`, whose address is one of the authorization server's.
  WalkthroughResponse send(WalkthroughRequest request);
}
