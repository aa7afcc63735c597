package dev.faultline.server.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.runtime.node.CompiledClasses;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisOperations;
import org.springframework.data.redis.core.SessionCallback;
import org.springframework.data.redis.core.StringRedisTemplate;

/// Spring's `StringRedisTemplate` on the project's commands.
@Tag("integration")
class SpringDataRedisTest {
  private static CompiledClasses classes;

  @BeforeAll
  static void compile(@TempDir Path folder) throws Exception {
    classes = InMemoryDatabase.compile(folder);
  }

  @Test
  void oneKeyNeedsNoTransaction() throws Exception {
    connect(
        false,
        redis -> {
          redis.opsForValue().set("a", "1");

          assertThat(redis.opsForValue().increment("a")).isEqualTo(2);
          assertThat(redis.opsForValue().increment("a", 1)).isEqualTo(3);
          assertThat(redis.hasKey("a")).isTrue();
          assertThat(redis.delete("a")).isTrue();
          assertThat(redis.hasKey("a")).isFalse();
        });
  }

  @Test
  void refusedWritesHaveNoEffect() throws Exception {
    connect(
        false,
        redis -> {
          assertThatThrownBy(() -> redis.opsForValue().multiSet(Map.of("a", "1", "b", "2")))
              .hasStackTraceContaining("before milestone 7");
          assertThatThrownBy(() -> incrementBoth(redis)).hasStackTraceContaining("without MULTI");

          assertThat(redis.delete(List.of("a", "b"))).isZero();
        });
  }

  @Test
  void severalKeysWorkWithTransactions() throws Exception {
    connect(
        true,
        redis -> {
          redis.opsForValue().multiSet(Map.of("a", "1", "b", "2"));

          assertThat(incrementBoth(redis)).containsExactly(2L, 3L);
          assertThat(redis.opsForValue().multiGet(List.of("a", "c", "b")))
              .containsExactly("2", null, "3");
          assertThat(redis.countExistingKeys(List.of("a", "b", "c"))).isEqualTo(2);
        });
  }

  @Test
  void writeThatTimesOutIsNotResent() throws Exception {
    connect(
        false,
        redis -> {
          assertThatThrownBy(() -> redis.opsForValue().increment("slow"))
              .hasStackTraceContaining("may still take effect");

          assertThat(redis.opsForValue().get("slow")).isEqualTo("1");
        });
  }

  private static List<Object> incrementBoth(StringRedisTemplate redis) {
    return redis.execute(
        new SessionCallback<List<Object>>() {
          @Override
          public <K, V> List<Object> execute(RedisOperations<K, V> session) {
            session.multi();
            redis.opsForValue().increment("a");
            redis.opsForValue().increment("b");
            return session.exec();
          }
        });
  }

  private static void connect(boolean hasTransactions, Consumer<StringRedisTemplate> test)
      throws Exception {
    try (InMemoryDatabase database = new InMemoryDatabase(classes, hasTransactions)) {
      LettuceConnectionFactory connections =
          new LettuceConnectionFactory(database.host(), database.port());
      connections.start();
      try {
        test.accept(new StringRedisTemplate(connections));
      } finally {
        connections.destroy();
      }
    }
  }
}
