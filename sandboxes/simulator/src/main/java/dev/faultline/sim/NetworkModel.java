package dev.faultline.sim;

/// How the network behaves until the faults stop; after that it neither loses nor duplicates
/// messages.
///
/// Messages of one link arrive in order, except those that are randomly reordered.
///
/// @param minDelayMicros the minimum latency
/// @param maxDelayMicros the maximum latency, unless late
/// @param lossRatio share of messages that never arrive, in [0, 1]
/// @param duplicateRatio share of messages that arrive twice, in [0, 1]
/// @param overtakeRatio share of messages that do not wait for those before them, in [0, 1]
/// @param lateRatio share of messages that take up to `lateMicros` longer, in [0, 1]
/// @param lateMicros the maximum extra delay
/// @param priorities which links are served before others
public record NetworkModel(
    long minDelayMicros,
    long maxDelayMicros,
    double lossRatio,
    double duplicateRatio,
    double overtakeRatio,
    double lateRatio,
    long lateMicros,
    PctSchedule priorities) {

  public NetworkModel {
    if (minDelayMicros < 1 || maxDelayMicros < minDelayMicros) {
      throw new IllegalArgumentException(
          "delays ["
              + minDelayMicros
              + ", "
              + maxDelayMicros
              + "] us are not a range from 1 us up");
    }
    checkRatio("lossRatio", lossRatio);
    checkRatio("duplicateRatio", duplicateRatio);
    checkRatio("overtakeRatio", overtakeRatio);
    checkRatio("lateRatio", lateRatio);
  }

  /// A network without link priorities.
  public NetworkModel(
      long minDelayMicros,
      long maxDelayMicros,
      double lossRatio,
      double duplicateRatio,
      double overtakeRatio,
      double lateRatio,
      long lateMicros) {
    this(
        minDelayMicros,
        maxDelayMicros,
        lossRatio,
        duplicateRatio,
        overtakeRatio,
        lateRatio,
        lateMicros,
        PctSchedule.NONE);
  }

  /// A reliable network that only adds latency.
  public static NetworkModel calm(long minDelayMicros, long maxDelayMicros) {
    return new NetworkModel(minDelayMicros, maxDelayMicros, 0, 0, 0, 0, 0);
  }

  /// The same network with `other` priorities.
  public NetworkModel with(PctSchedule other) {
    return new NetworkModel(
        minDelayMicros,
        maxDelayMicros,
        lossRatio,
        duplicateRatio,
        overtakeRatio,
        lateRatio,
        lateMicros,
        other);
  }

  private static void checkRatio(String name, double value) {
    if (!(value >= 0 && value <= 1)) {
      throw new IllegalArgumentException(name + " " + value + " is not in [0, 1]");
    }
  }
}
