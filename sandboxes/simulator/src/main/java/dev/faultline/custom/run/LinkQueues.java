package dev.faultline.custom.run;

import dev.faultline.sim.scheduler.LiveCluster;

/// The send queues of links with a limited bandwidth. A lost message uses its link too.
final class LinkQueues {
  private static final long SECOND_MICROS = 1_000_000;

  private final LiveCluster live;
  private final long[] bandwidths;
  private final long[][] idleAtMicros;

  LinkQueues(LiveCluster live, int nodes, long[] bandwidths) {
    this.live = live;
    this.bandwidths = bandwidths;
    idleAtMicros = new long[nodes][nodes];
  }

  /// Delays the message that is being sent, and returns the queued bytes, including its own.
  long add(int from, int to, long bytes) {
    long bytesPerSecond = bandwidths[to];
    if (from == to || bytesPerSecond == 0) {
      live.setTransmissionTime(0);
      return 0;
    }
    long waitMicros = Math.max(0, idleAtMicros[from][to] - live.nowMicros());
    long micros = waitMicros + bytes * SECOND_MICROS / bytesPerSecond;
    idleAtMicros[from][to] = live.nowMicros() + micros;
    live.setTransmissionTime(micros);
    return bytes + waitMicros * bytesPerSecond / SECOND_MICROS;
  }
}
