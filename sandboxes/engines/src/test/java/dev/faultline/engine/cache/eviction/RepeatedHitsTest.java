package dev.faultline.engine.cache.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.cache.api.Eviction;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.Meter;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.adversary.Fuzzer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// One entry that is wanted tens of thousands of times in a row.
class RepeatedHitsTest {

  private static final long STEPS = 1_000_000;

  private final Engine engine = Engines.named("cache");

  /// An LRU whose clock has so many bits.
  private static final class Stamps implements Eviction {

    private final Map<Long, Long> stamps = new TreeMap<>();
    private final int bits;
    private final int stepsOfAHit;
    private long clock;

    Stamps(int bits, int stepsOfAHit) {
      this.bits = bits;
      this.stepsOfAHit = stepsOfAHit;
    }

    @Override
    public void onHit(long key) {
      Meter.tick(stepsOfAHit);
      onInsert(key);
    }

    @Override
    public void onInsert(long key) {
      stamps.put(key, ++clock % (1L << bits));
    }

    @Override
    public void onRemove(long key) {
      stamps.remove(key);
    }

    @Override
    public long victim() {
      return Collections.min(stamps.entrySet(), Map.Entry.comparingByValue()).getKey();
    }
  }

  @Test
  void longHuntsFindAClockOfSixteenBits() {
    Fuzzer hunt =
        new Fuzzer(
            engine,
            "lru",
            (setting, options) -> engine.run(setting, () -> new Stamps(16, 100), options),
            (setting, options) -> engine.run(setting, PlainLru::new, options),
            80 * STEPS);

    boolean isFound =
        LongStream.range(0, 12)
            .mapToObj(seed -> hunt.hunt(seed, Fuzzer.LONG_EVENTS))
            .anyMatch(found -> found.outcome() instanceof RunOutcome.Broken);

    assertThat(isFound).isTrue();
  }

  @Test
  void rowCountsAsSoManyRequests() {
    RunResult result = run("lfu", PlainLfu::new, "get 1", "again 1 500", "get 2", "get 2", "get 3");

    assertThat(result.outcome()).isInstanceOf(RunOutcome.Passed.class);
    assertThat(
            engine.view(Objects.requireNonNull(result.trace())).queues().getLast().line().items())
        .containsExactly("1×501", "3×1");
  }

  @Test
  void policyThatTakesAllItMayForARequestIsNotStoppedByARow() {
    Strategy slow = () -> new Stamps(40, EvictionMonitor.MAX_STEPS - 1_000);

    RunResult result = run("lru", slow, "get 1", "get 2", "again 1 80000", "again 2 9", "get 3");

    assertThat(result.outcome()).isInstanceOf(RunOutcome.Passed.class);
    assertThat(marks(result)).containsSubsequence("hits 1 ×101", "hits 2 ×0", "evict 2");
  }

  @Test
  void rowsOfOneRunAreBounded() {
    RunResult result = run("lru", PlainLru::new, "again 1 9", "get 1", "again 1 2000000000");

    assertThat(marks(result))
        .containsSubsequence("absent 1", "hits 1 ×" + EvictionCacheNode.MAX_IN_ROWS);
  }

  private RunResult run(String role, Strategy strategy, String... asked) {
    List<Operation> operations =
        IntStream.range(0, asked.length).mapToObj(i -> new Operation(i, 0, asked[i])).toList();
    FaultPlan faults = new FaultPlan(NetworkModel.calm(1, 1), List.of(), 100, 200);
    Plan plan = new Plan(List.of(1), List.of(2), operations, faults);
    return engine.run(
        new RunSpec(role, Fuzzer.FAMILY, plan, RandomSource.ofSeed(1)),
        strategy,
        new RunOptions(STEPS, true));
  }

  private static List<String> marks(RunResult result) {
    return Objects.requireNonNull(result.trace()).events().stream()
        .map(TraceEvent::content)
        .toList();
  }
}
