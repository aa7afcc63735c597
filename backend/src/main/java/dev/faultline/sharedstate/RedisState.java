package dev.faultline.sharedstate;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The shared state of a cluster. While Redis is unreachable, each node falls back to its own
/// memory, so limits hold per node and messages are dropped.
public final class RedisState implements SharedState {

  private static final Logger LOG = LoggerFactory.getLogger(RedisState.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration RECONNECT_DELAY = Duration.ofMillis(500);
  private static final int MAX_PENDING_COMMANDS = 10_000;

  /// Marks this node's own messages, which Redis also delivers to it.
  private final String sender = UUID.randomUUID().toString();

  private final Map<String, Consumer<String>> listeners = new ConcurrentHashMap<>();
  private final AtomicBoolean isFailing = new AtomicBoolean();
  private final InMemoryState fallback = new InMemoryState(InstantSource.system());
  private final RedisClient client;
  private final StatefulRedisConnection<String, String> connection;
  private final StatefulRedisPubSubConnection<String, String> subscriptions;

  /// Channels are common to all databases of a Redis server, so the prefix has the number.
  private final String prefix;

  private RedisState(RedisClient client, RedisURI uri) {
    this.client = client;
    this.prefix = "faultline:" + uri.getDatabase() + ":";
    this.connection = client.connect(uri);
    this.subscriptions = client.connectPubSub(uri);
    connection.setTimeout(TIMEOUT);
    subscriptions.addListener(
        new RedisPubSubAdapter<>() {
          @Override
          public void message(String channel, String message) {
            Consumer<String> listener = listeners.get(channel);
            if (listener != null && !message.startsWith(sender)) {
              listener.accept(message.substring(sender.length()));
            }
          }
        });
  }

  /// Connects to a `redis://` or `rediss://` URL. Later it reconnects by itself.
  ///
  /// @throws RedisException if the first connection fails
  public static RedisState connect(String url) {
    RedisURI uri = RedisURI.create(url);
    uri.setTimeout(CONNECT_TIMEOUT);
    RedisClient client =
        RedisClient.create(
            ClientResources.builder().reconnectDelay(Delay.constant(RECONNECT_DELAY)).build());
    client.setOptions(
        ClientOptions.builder()
            .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
            .requestQueueSize(MAX_PENDING_COMMANDS)
            .socketOptions(SocketOptions.builder().keepAlive(true).build())
            .build());
    try {
      return new RedisState(client, uri);
    } catch (RedisException e) {
      shutDown(client);
      throw e;
    }
  }

  @Override
  public ExpiringMap map(String name, Duration life, int maxInMemory) {
    return new RedisMap(this, prefix + name + ":", life, fallback.map(name, life, maxInMemory));
  }

  @Override
  public RateLimiter limiter(String name, Duration window) {
    return new RedisRateLimiter(this, prefix + name + ":", window, fallback.limiter(name, window));
  }

  @Override
  public void publish(String channel, String message) {
    var _ = connection.async().publish(prefix + channel, sender + message);
  }

  @Override
  public void listen(String channel, Consumer<String> listener) {
    listeners.put(prefix + channel, listener);
    // This is the Redis command SUBSCRIBE, which Lettuce repeats after each reconnection.
    Consumer<String> command = subscriptions.sync()::subscribe;
    command.accept(prefix + channel);
  }

  @Override
  public boolean hasListener(String channel) {
    return call(redis -> redis.pubsubNumsub(prefix + channel).containsValue(1L), () -> false);
  }

  /// Whether Redis responds.
  public boolean isReachable() {
    return call(redis -> redis.ping() != null, () -> false);
  }

  @Override
  public void close() {
    shutDown(client);
  }

  /// The result of `command`, or of `otherwise` if Redis fails.
  <T> T call(Function<RedisCommands<String, String>, T> command, Supplier<T> otherwise) {
    try {
      T result = command.apply(connection.sync());
      if (isFailing.getAndSet(false)) {
        LOG.info("Redis is reachable again");
      }
      return result;
    } catch (RedisException e) {
      if (!isFailing.getAndSet(true)) {
        LOG.warn(
            "Redis failed, so this node uses its own memory until it recovers: {}", e.getMessage());
      }
      return otherwise.get();
    }
  }

  private static void shutDown(RedisClient client) {
    client.shutdown(Duration.ZERO, TIMEOUT);
    var _ = client.getResources().shutdown(0, TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }
}
