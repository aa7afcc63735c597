package dev.faultline.sim.flow;

import java.util.List;

/// The variation of the arrival rate during a run: a factor whose mean is 1.
@FunctionalInterface
public interface ArrivalRateCurve {

  /// A constant rate.
  ArrivalRateCurve STEADY = _ -> 1;

  /// The factor at a time.
  double at(long micros);

  /// Three times the mean in the last fifth of each period, and half of it in between.
  static ArrivalRateCurve bursts(long periodMicros) {
    return micros -> 5 * (micros % periodMicros) >= 4 * periodMicros ? 3 : 0.5;
  }

  /// From 0.3 at night to 1.7 at noon, and back.
  static ArrivalRateCurve days(long dayMicros) {
    return micros -> 1 - 0.7 * StrictMath.cos(2 * Math.PI * micros / dayMicros);
  }

  /// Replays recorded arrival counts in a loop.
  ///
  /// @param counts the arrivals in equal intervals; not all 0
  /// @param intervalMicros the simulated length of each interval
  static ArrivalRateCurve replayed(List<Integer> counts, long intervalMicros) {
    double mean = counts.stream().mapToInt(count -> count).average().orElseThrow();
    return micros -> counts.get((int) (micros / intervalMicros % counts.size())) / mean;
  }
}
