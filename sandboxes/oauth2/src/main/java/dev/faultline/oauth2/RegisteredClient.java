package dev.faultline.oauth2;

import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.auth.Secret;
import java.net.URI;

/// A client that is registered in a realm.
///
/// @param callback its one redirect URI
/// @param scope all that it may ask for
public record RegisteredClient(String id, Secret secret, URI callback, Scope scope) {

  /// Whether `uri` is the callback.
  ///
  /// @param exactly whether each character must be right; else it is enough that `uri` begins with
  ///   scheme and host, as many a pattern has it
  boolean isCalledBackAt(URI uri, boolean exactly) {
    String origin = callback.getScheme() + "://" + callback.getHost();
    return exactly
        ? uri.toString().equals(callback.toString())
        : uri.toString().startsWith(origin) && staysHere(uri);
  }

  /// Nobody can have a host below `.example` (RFC 2606). So whatever check is left out, no browser
  /// is sent to a place that exists.
  private static boolean staysHere(URI uri) {
    return uri.getHost() != null && uri.getHost().endsWith(".example") && uri.getUserInfo() == null;
  }
}
