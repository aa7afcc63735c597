package dev.faultline.engine.cache.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.engine.cache.api.Eviction;
import dev.faultline.engine.cache.policy.BuiltInCachePolicy;
import dev.faultline.engine.cache.policy.CacheAccessSequence;
import dev.faultline.sim.Engines;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CacheTraceReplayTest {

  /// A skewed trace with a few hot keys.
  private static final CacheAccessSequence ACCESSES =
      CacheAccessSequence.of(
          LongStream.range(0, 20_000).map(i -> i * i * i % 1_009 % (7 + i % 500)).toArray());

  @Test
  void learnerLruMatchesBuiltInLru() {
    for (int capacity : CacheTraceReplay.capacities(ACCESSES, 8)) {
      Eviction lru = (Eviction) Engines.named("cache").plain("lru").create();
      var cache = new EvictionCache(ACCESSES, lru, capacity);

      assertThat(CacheTraceReplay.hits(ACCESSES, cache))
          .isEqualTo(CacheTraceReplay.hits(ACCESSES, BuiltInCachePolicy.LRU, capacity));
    }
  }

  @Test
  void rejectsUncachedVictim() {
    var cache = new EvictionCache(ACCESSES, new FixedVictim(), 10);

    assertThatThrownBy(() -> CacheTraceReplay.hits(ACCESSES, cache))
        .isInstanceOfSatisfying(
            EvictionCache.InvalidVictimException.class, error -> assertThat(error.key()).isZero());
  }

  @Test
  void noPolicyHasMoreHitsThanTheOptimum() {
    for (int capacity : CacheTraceReplay.capacities(ACCESSES, 20)) {
      int optimum = CacheTraceReplay.hits(ACCESSES, BuiltInCachePolicy.OPTIMUM, capacity);

      for (BuiltInCachePolicy policy : BuiltInCachePolicy.values()) {
        assertThat(CacheTraceReplay.hits(ACCESSES, policy, capacity))
            .as("%s at %d", policy, capacity)
            .isLessThanOrEqualTo(optimum);
      }
    }
  }

  @Test
  void onlyFirstAccessesMissIfAllKeysFit() {
    int[] capacities = CacheTraceReplay.capacities(ACCESSES, 20);

    assertThat(capacities).isSorted().doesNotHaveDuplicates().endsWith(ACCESSES.distinct());
    assertThat(CacheTraceReplay.hits(ACCESSES, BuiltInCachePolicy.LRU, ACCESSES.distinct()))
        .isEqualTo(ACCESSES.length() - ACCESSES.distinct());
  }

  /// Always returns the same victim.
  private static final class FixedVictim implements Eviction {

    @Override
    public void onHit(long key) {}

    @Override
    public void onInsert(long key) {}

    @Override
    public void onRemove(long key) {}

    @Override
    public long victim() {
      return 0;
    }
  }
}
