package dev.faultline.engine.cache.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.cache.api.Eviction;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.metering.Meter;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/// The verdict on a wrong policy names the request, the chosen victim and the correct one.
class WrongEvictionTest {

  private static final int BUDGET = 100_000_000;

  /// Returns the supplied victims.
  private record StubPolicy(LongSupplier victims) implements Eviction {

    @Override
    public void onHit(long key) {}

    @Override
    public void onInsert(long key) {}

    @Override
    public void onRemove(long key) {}

    @Override
    public long victim() {
      return victims.getAsLong();
    }
  }

  @Test
  void lruRejectsMoreRecentVictim() {
    assertThat(
            verdict(EvictionRule.LRU, new EvictionPlanBuilder().get(1, 2, 1, 3).plan(2), () -> 1))
        .isEqualTo(
            "exact: Wrong victim: to insert key 3 in request 4, the policy evicted key 1, last used in"
                + " request 3. LRU must evict key 2, last used in request 2.");
  }

  @Test
  void lfuRejectsMoreFrequentVictim() {
    assertThat(
            verdict(EvictionRule.LFU, new EvictionPlanBuilder().get(1, 1, 2, 3).plan(2), () -> 1))
        .isEqualTo(
            "exact: Wrong victim: to insert key 3 in request 4, the policy evicted key 1, with a"
                + " count of 2. LFU must evict key 2, with a count of 1.");
  }

  @Test
  void lfuRejectsWrongTieBreak() {
    assertThat(
            verdict(
                EvictionRule.LFU, new EvictionPlanBuilder().get(1, 2, 2, 1, 3).plan(2), () -> 1))
        .isEqualTo(
            "exact: Wrong tie-break: to insert key 3 in request 5, the policy evicted key 1. LFU must"
                + " evict key 2, which has the same count (2) and was used less recently, in request 3.");
  }

  @Test
  void rejectsUncachedVictim() {
    Plan plan = new EvictionPlanBuilder().get(1, 2).delete(1).get(3, 4).plan(2);

    assertThat(verdict(EvictionRule.LRU, plan, () -> 1))
        .isEqualTo(
            "resident: Invalid victim: to insert key 4 in request 5, the policy chose key 1, which is not in the"
                + " cache.");
    assertThat(verdict(EvictionRule.LRU, plan, () -> 4))
        .endsWith("the policy chose key 4 itself, which is not in the cache yet.");
    assertThat(verdict(EvictionRule.LRU, plan, () -> -1))
        .endsWith("returned -1, which is not a key. It must return a key that is in the cache.");
  }

  @Test
  void exceptionIsReportedWithItsCallback() {
    String message =
        verdict(
            EvictionRule.LRU,
            new EvictionPlanBuilder().get(1, 2).plan(1),
            () -> {
              throw new IllegalStateException();
            });

    assertThat(message).startsWith("Node cache threw").contains("victim");
  }

  @Test
  void linearScanIsTooSlowOnceCacheIsFull() {
    PlainLru exact = new PlainLru();
    EvictionPlanBuilder requests = new EvictionPlanBuilder();
    for (int key = 0; key < 2_000; key++) {
      requests.get(key);
    }
    Eviction linearScan =
        new Eviction() {
          @Override
          public void onHit(long key) {
            exact.onHit(key);
          }

          @Override
          public void onInsert(long key) {
            exact.onInsert(key);
          }

          @Override
          public void onRemove(long key) {
            exact.onRemove(key);
          }

          @Override
          public long victim() {
            Meter.tick(20_000);
            return exact.victim();
          }
        };

    assertThat(verdict(EvictionRule.LRU, requests.plan(1_000), linearScan))
        .startsWith("quick: Too slow: from when the cache was full")
        .contains("all 1000 entries");
  }

  private static String verdict(EvictionRule rule, Plan plan, LongSupplier victim) {
    return verdict(rule, plan, new StubPolicy(victim));
  }

  private static String verdict(EvictionRule rule, Plan plan, Eviction policy) {
    RunSpec spec = new RunSpec(rule.id(), "test", plan, RandomSource.ofSeed(1));
    RunOutcome outcome =
        Engines.named("cache").run(spec, () -> policy, new RunOptions(BUDGET, false)).outcome();
    return switch (outcome) {
      case RunOutcome.Broken(String property, _, _, Sentence message) ->
          property + ": " + english(message);
      case RunOutcome.Stopped(_, _, _, Sentence message) -> english(message);
      case RunOutcome.Passed _, RunOutcome.Inconclusive _ -> outcome.toString();
    };
  }

  private static String english(Sentence message) {
    return SentenceRenderer.of("cache", Locale.ENGLISH).render(message);
  }
}
