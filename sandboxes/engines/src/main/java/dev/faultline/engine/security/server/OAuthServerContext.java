package dev.faultline.engine.security.server;

import dev.faultline.api.Context;
import dev.faultline.engine.security.api.Client;
import dev.faultline.engine.security.api.ServerContext;
import dev.faultline.engine.security.api.Store;
import dev.faultline.engine.security.protocol.OAuthClientRegistry;
import dev.faultline.engine.security.protocol.RequestScopedStore;
import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.metering.Meter;
import java.util.Optional;

/// The context of a server while it processes one request.
@SuppressWarnings("ConstantValue") // a strategy may pass anything
final class OAuthServerContext implements ServerContext {

  private static final int CALL_COST = 16;
  private static final long MICROS_PER_SECOND = 1_000_000;

  private final Context context;
  private final OAuthCluster cluster;
  private final String senderKey;
  private final RequestScopedStore store;

  OAuthServerContext(Context context, OAuthCluster cluster, String senderKey) {
    this.context = context;
    this.cluster = cluster;
    this.senderKey = senderKey;
    store = new RequestScopedStore(cluster.store(), context, cluster.nowMicros());
  }

  int commits() {
    return store.commits();
  }

  /// Clocks begin an hour after zero, so that a clock that is behind is never negative.
  @Override
  public long nowSeconds() {
    return OAuthCluster.START_SECONDS + Math.floorDiv(context.nowMicros(), MICROS_PER_SECOND);
  }

  @Override
  public String issuer() {
    return OAuthClientRegistry.ISSUER;
  }

  @Override
  public Optional<Client> client(String clientId) {
    Meter.tick(CALL_COST);
    return OAuthClientRegistry.client(nonNull(clientId, "client"));
  }

  @Override
  public String newSecret() {
    Meter.tick(CALL_COST);
    return cluster.newSecret(context.random());
  }

  @Override
  public String s256(String verifier) {
    Meter.tick(CALL_COST + nonNull(verifier, "s256").length());
    return cluster.s256(verifier);
  }

  @Override
  public String senderKey() {
    return senderKey;
  }

  @Override
  public Store store() {
    return store;
  }

  private static String nonNull(String text, String method) {
    if (text == null) {
      throw new ApiMisuseException("null-text", method + ": the text is null", method);
    }
    return text;
  }
}
