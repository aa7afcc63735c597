package dev.faultline.engine.spring.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class InMemoryRedisTest {

  private static final List<String> CONTENTS =
      List.of("del k", "set k 1", "hset k 1 1", "sadd k 1", "rpush k 1", "zadd k 1 1");

  private static final List<String> ARGUMENTS =
      List.of("", " k", " k 1", " k x", " k 1 1", " k 0 -1", " k x x", " k 1 1 1 1");

  static Stream<String> commands() {
    return RedisCommands.COMMANDS.stream().sorted();
  }

  /// A fault of jedis-mock would leave a service without a verdict.
  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandRepliesWhateverItsKeyHoldsAndSometimesSucceeds(String name) {
    List<String> replies =
        CONTENTS.stream()
            .flatMap(content -> ARGUMENTS.stream().map(it -> replyAfter(content, name + it)))
            .toList();

    assertThat(replies).anyMatch(it -> !it.startsWith("-"));
  }

  private static String replyAfter(String first, String command) {
    InMemoryRedis redis = new InMemoryRedis(InstantSource.fixed(Instant.EPOCH));
    byte[] _ = redis.execute(words(first));
    return new String(redis.execute(words(command)), UTF_8);
  }

  private static List<byte[]> words(String command) {
    return Stream.of(command.split(" ", -1)).map(it -> it.getBytes(UTF_8)).toList();
  }
}
