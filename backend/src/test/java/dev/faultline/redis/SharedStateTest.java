package dev.faultline.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sharedstate.ExpiringMap;
import dev.faultline.sharedstate.InMemoryState;
import dev.faultline.sharedstate.RateLimiter;
import dev.faultline.sharedstate.RedisState;
import dev.faultline.sharedstate.SharedState;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SharedStateTest {

  private static final Duration LONG = Duration.ofHours(1);
  private static final RateLimiter.RateLimit ONE = new RateLimiter.RateLimit("one", 1);
  private static final RateLimiter.RateLimit TWO = new RateLimiter.RateLimit("two", 2);

  @Test
  @Tag("integration")
  void nodesShareMapsAndLimitsThroughRedis() throws IOException {
    try (RealRedis redis = RealRedis.start();
        SharedState first = RedisState.connect(redis.url());
        SharedState second = RedisState.connect(redis.url())) {
      assertShared(first.map("m", LONG, 9), second.map("m", LONG, 9));
      assertShared(first.limiter("l", LONG), second.limiter("l", LONG));
      assertExpires(first);
    }
  }

  @Test
  void memoryBehavesTheSame() {
    assertWorksAlone(new InMemoryState(InstantSource.system()));
  }

  @Test
  @Tag("integration")
  void nodeFallsBackToItsMemoryAndListensAgainAfterARestartOfRedis() throws IOException {
    int port = RealRedis.freePort();
    RealRedis redis = RealRedis.local(port);
    try (RedisState first = RedisState.connect(redis.url());
        RedisState second = RedisState.connect(redis.url())) {
      List<String> received = new CopyOnWriteArrayList<>();
      first.listen("c", received::add);

      redis.close();
      assertThat(first.isReachable()).isFalse();
      assertWorksAlone(first);
      first.publish("c", "dropped");

      redis = RealRedis.local(port);
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> first.isReachable() && second.hasListener("c"));
      first.publish("c", "own");
      second.publish("c", "好");
      Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !received.isEmpty());
      assertThat(received).containsExactly("好");
    } finally {
      redis.close();
    }
  }

  private static void assertWorksAlone(SharedState state) {
    ExpiringMap map = state.map("m", LONG, 9);
    RateLimiter limiter = state.limiter("l", LONG);
    assertShared(map, map);
    assertShared(limiter, limiter);
    assertExpires(state);
  }

  private static void assertShared(ExpiringMap first, ExpiringMap second) {
    first.put("a", "1");
    assertThat(second.putIfAbsent("a", "2")).isEqualTo("1");
    assertThat(second.putIfAbsent("b", "2")).isEqualTo("2");
    assertThat(first.get("b")).contains("2");
    assertThat(second.take("a")).contains("1");
    assertThat(first.take("a")).isEmpty();
  }

  private static void assertShared(RateLimiter first, RateLimiter second) {
    assertThat(first.tryAcquire(List.of(TWO, ONE))).isTrue();
    assertThat(second.tryAcquire(List.of(TWO, ONE))).isFalse();
    assertThat(second.tryAcquire(List.of(TWO)))
        .as("a refused attempt counts against no limit")
        .isTrue();
    assertThat(first.tryAcquire(List.of(TWO))).isFalse();
    second.release(List.of(ONE));
    assertThat(first.tryAcquire(List.of(ONE))).isTrue();
  }

  private static void assertExpires(SharedState state) {
    ExpiringMap map = state.map("short", Duration.ofMillis(20), 9);
    RateLimiter limiter = state.limiter("short-limit", Duration.ofMillis(20));
    map.put("a", "1");
    assertThat(limiter.tryAcquire(List.of(ONE))).isTrue();
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> map.get("a").isEmpty() && limiter.tryAcquire(List.of(ONE)));
  }
}
