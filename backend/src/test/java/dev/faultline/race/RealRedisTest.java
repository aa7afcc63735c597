package dev.faultline.race;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.cache.policy.Accesses;
import dev.faultline.engine.cache.policy.Known;
import dev.faultline.engine.cache.replay.MadeTraces;
import dev.faultline.engine.cache.replay.Replay;
import dev.faultline.engine.cache.replay.TraceName;
import dev.faultline.redis.RealRedis;
import dev.faultline.redis.RedisClient;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// How what is shown of Redis comes about, on a part of a trace and as fast as can be.
class RealRedisTest {

  private static final int LENGTH = 20_000;
  private static final int ROOM = 500;

  @Test
  void realServerKeepsAboutAsManyKeysAsItHasRoomForAndIsNoBetterThanTheOptimum()
      throws IOException {
    Accesses all = MadeTraces.of(TraceName.ZIPF);
    Accesses some = Accesses.of(IntStream.range(0, LENGTH).mapToLong(all::key).toArray());

    RedisReplay.Result result;
    try (RealRedis server = RealRedis.start();
        RedisClient client = server.client()) {
      result = new RedisReplay(some, "allkeys-lfu", ROOM, 0).run(client);
    }

    assertThat(result.keys()).isBetween(ROOM * 3 / 4, ROOM * 5 / 4);
    assertThat(result.hits())
        .isBetween(
            Replay.hits(some, Known.LFU, ROOM) / 2, Replay.hits(some, Known.OPTIMUM, ROOM * 5 / 4));
    assertThat(result.version()).matches("\\d+\\.\\d+\\.\\d+");
  }

  @Test
  void whatWasRecordedIsPossible() {
    List<RedisTraceResult> recorded = RedisTraceResult.all();

    assertThat(recorded).isNotEmpty();
    for (RedisTraceResult result : recorded) {
      if (!result.trace().isRecorded()) {
        Accesses accesses = MadeTraces.of(result.trace());
        assertThat(result.hits())
            .as("%s", result)
            .isPositive()
            .isLessThan(Replay.hits(accesses, Known.OPTIMUM, result.keys() * 5 / 4));
      }
    }
  }
}
