package dev.faultline.sim.flow;

/// The utilization and the queue length of a station, integrated over time.
public final class QueueingStationUtilization {

  private long countedMicros;
  private long busyMicros;
  private long waitingMicros;

  QueueingStationUtilization() {}

  /// The total busy time of all workers.
  public long busyMicros() {
    return busyMicros;
  }

  /// The total queueing time of all calls.
  public long waitingMicros() {
    return waitingMicros;
  }

  /// Accumulates the counts since the last update.
  void advanceTo(long nowMicros, int busy, int waiting) {
    busyMicros += (nowMicros - countedMicros) * busy;
    waitingMicros += (nowMicros - countedMicros) * waiting;
    countedMicros = nowMicros;
  }
}
