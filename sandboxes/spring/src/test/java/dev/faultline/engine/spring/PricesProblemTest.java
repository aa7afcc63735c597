package dev.faultline.engine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.spring.api.Prices;
import dev.faultline.engine.spring.script.Request;
import dev.faultline.engine.spring.script.Script;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;

/// What counts as a load from the database, and what the runs can find.
@Tag("slow")
class PricesProblemTest {

  private static final String COPY =
      "CREATE TABLE copy (cents BIGINT); INSERT INTO copy VALUES (1000)";

  static class ReadsACopy implements Prices {
    @Autowired JdbcClient jdbc;

    @Override
    public long price(long item) {
      return jdbc.sql("SELECT cents FROM copy").query(Long.class).single();
    }

    @Override
    public void change(long item, long cents) {}
  }

  static class LoadsTwiceOnAMiss extends ReadsACopy {
    @Autowired StringRedisTemplate redis;

    @Override
    public long price(long item) {
      if (Boolean.TRUE.equals(redis.opsForValue().setIfAbsent("loaded", "yes"))) {
        long first = super.price(item);
        return Math.min(first, super.price(item));
      }
      return 1000;
    }
  }

  /// Its job clears the flag even if the price has changed again since the job read it.
  static class ClearsANewerChange implements Prices {
    private static final RedisScript<Long> PUT =
        RedisScript.of(
            """
            if tonumber(redis.call('HGET', KEYS[1], 'version') or -1) < tonumber(ARGV[2]) then
              redis.call('HSET', KEYS[1], 'cents', ARGV[1], 'version', ARGV[2])
            end
            return 0
            """,
            Long.class);

    @Autowired JdbcClient jdbc;
    @Autowired StringRedisTemplate redis;

    record Row(long itemId, long cents, long version) {}

    @Override
    public long price(long item) {
      Object cached = redis.opsForHash().get("p" + item, "cents");
      return cached == null
          ? put(jdbc.sql("SELECT * FROM prices WHERE item_id = " + item).query(Row.class).single())
          : Long.parseLong(cached.toString());
    }

    @Override
    public void change(long item, long cents) {
      jdbc.sql("UPDATE prices SET cents = ?, version = version + 1, dirty = 1 WHERE item_id = ?")
          .params(cents, item)
          .update();
    }

    @Scheduled(fixedDelay = 1000)
    void publish() {
      for (Row row : jdbc.sql("SELECT * FROM prices WHERE dirty = 1").query(Row.class).list()) {
        long _ = put(row);
        jdbc.sql("UPDATE prices SET dirty = 0 WHERE item_id = " + row.itemId()).update();
      }
    }

    private long put(Row row) {
      Long _ =
          redis.execute(PUT, List.of("p" + row.itemId()), "" + row.cents(), "" + row.version());
      return row.cents();
    }
  }

  @Test
  void jobRacesWithALaterChange() {
    SpringEngine engine = new SpringEngine();
    Service service =
        new Service(
            ClearsANewerChange.class,
            List.of(ClearsANewerChange.class),
            "ALTER TABLE prices ADD version INT DEFAULT 0; ALTER TABLE prices ADD dirty INT DEFAULT 0");
    RunOptions options = new RunOptions(1_000_000, false);

    Optional<RunOutcome> failure =
        LongStream.range(0, 1_800)
            .mapToObj(it -> engine.run(new Scenario("prices", "lost-calls", it), service, options))
            .map(RunResult::outcome)
            .filter(it -> !(it instanceof RunOutcome.Passed))
            .findFirst();

    assertThat(failure)
        .get()
        .isInstanceOfSatisfying(
            RunOutcome.Broken.class, it -> assertThat(it.property()).isEqualTo("fresh"));
  }

  @Test
  void readingAnotherTableForEachRequestIsNoCache() {
    assertThat(twoQuietReads(ReadsACopy.class))
        .isInstanceOfSatisfying(
            RunOutcome.Broken.class, it -> assertThat(it.property()).isEqualTo("spares"));
  }

  @Test
  void queriesOfOneRequestCountOnce() {
    assertThat(twoQuietReads(LoadsTwiceOnAMiss.class)).isEqualTo(new RunOutcome.Passed());
  }

  private static RunOutcome twoQuietReads(Class<?> service) {
    List<Request> reads =
        List.of(new Request(1, 15_000_000, 0, "read 1"), new Request(2, 25_000_000, 1, "read 1"));
    Plan plan = new Script(reads, List.of()).toPlan();
    return new SpringEngine()
        .run(
            new RunSpec("prices", "overlap", plan, RandomSource.ofSeed(0)),
            new Service(service, List.of(service), COPY),
            new RunOptions(1_000_000, false))
        .outcome();
  }
}
