package dev.faultline.oauth2;

import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.auth.Secret;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One visitor's authorization server: a user with something to lose, an honest client, and one of
/// the attacker's. Whoever uses it holds its monitor.
public final class OAuthRealm {

  /// The user.
  public static final String USER = "ann";

  /// The client id of the TV, a public client that may use only the device grant and its refresh
  /// tokens.
  public static final String DEVICE_CLIENT = "tv";

  private static final int ID_BYTES = 16;
  private static final int PASSWORD_BYTES = 9;
  private static final int MAX_REQUESTS_AT_ONCE = 120;
  private static final Duration EACH_REQUEST = Duration.ofMillis(500);

  private final String id;
  private final URI issuer;
  private final String password = new Secret(PASSWORD_BYTES).getValue();
  private final String photo = "ann-at-the-beach-" + new Secret(6).getValue() + ".jpg";
  private final RegisteredClient honest =
      client("print", "https://print.example/done", "photos", "status");
  private final RegisteredClient attackers =
      client("games", "https://games.example/callback", "photos", "score");
  private final IssuedTokenStore store;
  private final TokenBucket allowance;
  private final Instant made;
  private @Nullable OptionalOAuthCheck leftOut;

  /// @param server address of the authorization server, such as `http://oauth2.localhost:8080`
  OAuthRealm(URI server, InstantSource clock, String idPrefix) {
    this.id = idPrefix + new Secret(ID_BYTES).getValue();
    this.issuer = server.resolve("/r/" + id);
    this.store = new IssuedTokenStore(clock);
    this.allowance = new TokenBucket(MAX_REQUESTS_AT_ONCE, EACH_REQUEST, clock);
    this.made = clock.instant();
    TokenSigningKey.prepare();
  }

  /// Returns when the realm can sign tokens. Call it before a request that has a timeout.
  public void awaitSigningKey() {
    TokenSigningKey.pair();
  }

  /// Its name in addresses, which nobody can guess.
  public String id() {
    return id;
  }

  public URI issuer() {
    return issuer;
  }

  public String password() {
    return password;
  }

  boolean isPassword(String given) {
    return !given.isBlank() && new Secret(password).equals(new Secret(given));
  }

  /// What only the user, and who has the user's permission, may see.
  public String photo() {
    return photo;
  }

  /// The client that means well.
  public RegisteredClient honest() {
    return honest;
  }

  /// The client that belongs to the attacker.
  public RegisteredClient attackers() {
    return attackers;
  }

  /// The check that is left out, if one is.
  public synchronized Optional<OptionalOAuthCheck> leftOut() {
    return Optional.ofNullable(leftOut);
  }

  /// Leaves out `check`, and nothing else; none when it is null.
  public synchronized void leaveOut(@Nullable OptionalOAuthCheck check) {
    leftOut = check;
  }

  boolean does(OptionalOAuthCheck check) {
    return check != leftOut;
  }

  Optional<RegisteredClient> client(String name) {
    return List.of(honest, attackers).stream().filter(it -> it.id().equals(name)).findFirst();
  }

  URI at(String endpoint) {
    return URI.create(issuer + "/" + endpoint);
  }

  /// Whether `address` is the resource server's, which shares its host with the authorization
  /// server.
  public boolean isPhotos(URI address) {
    return at("photos").getPath().equals(address.getPath());
  }

  IssuedTokenStore store() {
    return store;
  }

  TokenBucket allowance() {
    return allowance;
  }

  Instant made() {
    return made;
  }

  private static RegisteredClient client(String id, String callback, String... scope) {
    return new RegisteredClient(id, new Secret(), URI.create(callback), new Scope(scope));
  }
}
