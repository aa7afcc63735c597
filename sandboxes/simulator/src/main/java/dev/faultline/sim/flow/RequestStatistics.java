package dev.faultline.sim.flow;

import java.util.Arrays;
import java.util.List;

/// The outcome counts and latency percentiles of some requests.
///
/// @param lost refused, failed or late
/// @param calls that were made for all of them
/// @param p50Micros the median latency of served and degraded requests; 0 if there are none
/// @param p99Micros their 99th percentile
public record RequestStatistics(
    int count, int served, int degraded, int lost, int calls, long p50Micros, long p99Micros) {

  /// The current statistics of `requests`.
  public static RequestStatistics of(List<FlowRequest> requests) {
    long[] latencies = new long[requests.size()];
    int answered = 0;
    int served = 0;
    int lost = 0;
    int calls = 0;
    for (FlowRequest request : requests) {
      calls += request.calls();
      if (request.fate().isLost()) {
        lost++;
      } else if (request.fate() != CallOutcome.OPEN) {
        latencies[answered++] = request.tookMicros();
        served += request.fate() == CallOutcome.SERVED ? 1 : 0;
      }
    }
    Arrays.sort(latencies, 0, answered);
    return new RequestStatistics(
        requests.size(),
        served,
        answered - served,
        lost,
        calls,
        percentile(latencies, answered, 50),
        percentile(latencies, answered, 99));
  }

  private static long percentile(long[] sorted, int count, int percent) {
    return count == 0 ? 0 : sorted[Math.ceilDiv(count * percent, 100) - 1];
  }
}
