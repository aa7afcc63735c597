package dev.faultline.engine.cache.replay;

import dev.faultline.engine.cache.admission.AdmissionControlledCache;
import dev.faultline.engine.cache.api.AdmissionPolicy;
import dev.faultline.engine.cache.api.Eviction;
import dev.faultline.engine.cache.policy.CacheAccessSequence;
import dev.faultline.engine.cache.policy.CachePolicy;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.metering.Meter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/// Replays a trace through a learner's policy at every capacity, and stops it when it exceeds its
/// budget.
public final class LearnerPolicyReplay {

  /// Metered steps that a policy may use on average: as many as exercises allow.
  static final long STEPS_PER_ACCESS = 6_000;

  private LearnerPolicyReplay() {}

  /// The hits by size, and for each size by segment, as {@link CacheTraceReplay#hits} counts them.
  ///
  /// @param strategy makes an {@link Eviction}, a new one for each size
  /// @param recorded keys, in request order
  public static List<Long> replayEviction(Strategy strategy, List<Long> recorded) {
    CacheAccessSequence accesses = numbered(recorded);
    return run(
        accesses, capacity -> new EvictionCache(accesses, (Eviction) strategy.create(), capacity));
  }

  /// Like {@link #replayEviction}, for a strategy that makes an {@link AdmissionPolicy}.
  public static List<Long> replayAdmission(Strategy strategy, List<Long> recorded) {
    return run(
        numbered(recorded),
        capacity -> new AdmissionControlledCache((AdmissionPolicy) strategy.create(), capacity));
  }

  private static CacheAccessSequence numbered(List<Long> recorded) {
    return CacheAccessSequence.of(recorded.stream().mapToLong(Long::longValue).toArray());
  }

  private static List<Long> run(CacheAccessSequence accesses, IntFunction<CachePolicy> cache) {
    List<Long> results = new ArrayList<>();
    for (int capacity : CacheTraceReplay.capacities(accesses, CacheTraceReplay.SIZES)) {
      Meter.begin(STEPS_PER_ACCESS * accesses.length());
      try {
        for (int hits :
            CacheTraceReplay.hits(accesses, cache.apply(capacity), CacheTraceReplay.PARTS)) {
          results.add((long) hits);
        }
      } finally {
        Meter.pause();
      }
    }
    return results;
  }
}
