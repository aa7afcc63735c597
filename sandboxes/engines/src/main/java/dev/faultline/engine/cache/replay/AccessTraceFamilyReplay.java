package dev.faultline.engine.cache.replay;

import dev.faultline.engine.cache.admission.AccessTraceFamily;
import dev.faultline.engine.cache.admission.AdmissionControlledCache;
import dev.faultline.engine.cache.admission.GeneratedAccessTrace;
import dev.faultline.engine.cache.api.AdmissionPolicy;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.metering.Meter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/// Replays some traces of each [AccessTraceFamily] through a learner's policy. The seeds are small
/// public constants, independent of any secret.
public final class AccessTraceFamilyReplay {

  /// How many traces of a family are replayed.
  public static final int TRACES = 10;

  /// Replaces the hit count if the policy failed on this trace or an earlier one of its family.
  public static final long STOPPED = -1;

  private AccessTraceFamilyReplay() {}

  /// The traces of a family that are replayed.
  public static List<GeneratedAccessTrace> traces(AccessTraceFamily family) {
    return LongStream.rangeClosed(1, TRACES).mapToObj(family::trace).toList();
  }

  /// The hits by family, and for each family by trace.
  ///
  /// @param strategy makes an [AdmissionPolicy], a new one for each trace
  public static List<Long> run(Strategy strategy) {
    List<Long> results = new ArrayList<>();
    for (AccessTraceFamily family : AccessTraceFamily.values()) {
      long hits = 0;
      for (GeneratedAccessTrace trace : traces(family)) {
        hits = hits == STOPPED ? STOPPED : hits(strategy, trace);
        results.add(hits);
      }
    }
    return results;
  }

  /// The exception is not inspected, because its methods are learner code.
  private static long hits(Strategy strategy, GeneratedAccessTrace trace) {
    Meter.begin(LearnerPolicyReplay.STEPS_PER_ACCESS * trace.length());
    try {
      AdmissionControlledCache cache =
          new AdmissionControlledCache((AdmissionPolicy) strategy.create(), trace.capacity());
      int hits = 0;
      for (int i = 0; i < trace.length(); i++) {
        hits += cache.request(trace.key(i)) ? 1 : 0;
      }
      return hits;
    } catch (Exception | Error _) {
      return STOPPED;
    } finally {
      Meter.pause();
    }
  }
}
