package dev.faultline.oauth2;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The realms of all visitors. There are no more than so many, and none is older than so long; the
/// one that was not used for longest goes first.
public final class OAuthRealmRegistry {

  /// A class of students, many times.
  static final int MAX = 300;

  /// How long a realm is kept, however much it is used.
  static final Duration LIFE = Duration.ofHours(4);

  private static final float LOAD = 0.75f;

  private final Supplier<URI> server;
  private final InstantSource clock;
  private final String idPrefix;

  /// By use, the latest last.
  private final Map<UUID, OAuthRealm> byVisitor = new LinkedHashMap<>(16, LOAD, true);

  private final Map<String, OAuthRealm> byId = new LinkedHashMap<>();

  /// @param server address of the authorization server; asked for with each new realm
  /// @param idPrefix starts every realm's id, so that a cluster can tell which node has it
  public OAuthRealmRegistry(Supplier<URI> server, InstantSource clock, String idPrefix) {
    this.idPrefix = idPrefix;
    this.server = server;
    this.clock = clock;
  }

  /// The realm of `visitor`, if there is one.
  public synchronized Optional<OAuthRealm> of(UUID visitor) {
    forgetOld();
    return Optional.ofNullable(byVisitor.get(visitor));
  }

  /// Whether `realm` is still there.
  public synchronized boolean holds(OAuthRealm realm) {
    forgetOld();
    return byId.containsKey(realm.id());
  }

  /// A new realm for `visitor`, in the place of an old one.
  public synchronized OAuthRealm make(UUID visitor) {
    forgetOld();
    forget(byVisitor.remove(visitor));
    if (byVisitor.size() >= MAX) {
      Iterator<OAuthRealm> realms = byVisitor.values().iterator();
      forget(realms.next());
      realms.remove();
    }
    OAuthRealm realm = new OAuthRealm(server.get(), clock, idPrefix);
    byVisitor.put(visitor, realm);
    byId.put(realm.id(), realm);
    return realm;
  }

  /// Ends the realm of `visitor`, if there is one.
  public synchronized void end(UUID visitor) {
    forget(byVisitor.remove(visitor));
  }

  /// The realm that addresses call `id`.
  synchronized Optional<OAuthRealm> named(String id) {
    forgetOld();
    return Optional.ofNullable(byId.get(id));
  }

  private void forget(@Nullable OAuthRealm realm) {
    if (realm != null) {
      byId.remove(realm.id());
    }
  }

  private void forgetOld() {
    Instant oldest = clock.instant().minus(LIFE);
    byId.values().removeIf(realm -> realm.made().isBefore(oldest));
    byVisitor.values().removeIf(realm -> realm.made().isBefore(oldest));
  }
}
