package dev.faultline.sim.replay;

import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.PctSchedule;
import dev.faultline.sim.RecordedRandomDraws;
import dev.faultline.sim.RecordedRandomDraws.Delivery;
import java.util.List;
import java.util.function.Predicate;

/// Encodes the network model of a replay, apart from its minimum delay. The recorded draws decide
/// what happens to each message, but monitors read the model to decide which rules and deadlines
/// apply. Without it, they would hold a run with lost messages to the rules of a fault-free one.
final class NetworkModelCodec {

  private static final int MAX_PRIORITY_CHANGES = 1_000;

  private NetworkModelCodec() {}

  static void write(NetworkModel network, ShareLinkFieldWriter out) {
    out.number(network.maxDelayMicros())
        .fixedLong(Double.doubleToLongBits(network.lossRatio()))
        .fixedLong(Double.doubleToLongBits(network.duplicateRatio()))
        .fixedLong(Double.doubleToLongBits(network.overtakeRatio()))
        .fixedLong(Double.doubleToLongBits(network.lateRatio()))
        .number(network.lateMicros())
        .number(network.priorities().changes())
        .number(network.priorities().messages())
        .number(network.priorities().stepMicros());
  }

  static NetworkModel read(ShareLinkFieldReader in, long minDelayMicros) {
    return new NetworkModel(
        minDelayMicros,
        delay(in),
        ratio(in),
        ratio(in),
        ratio(in),
        ratio(in),
        delay(in),
        new PctSchedule(
            in.integer(MAX_PRIORITY_CHANGES, "priority changes"), in.integer(), delay(in)));
  }

  /// The model of a replay that has none in its text. Such a replay is either that of a reliable
  /// network with a constant delay, or was stored before the format had a model. If its draws lose,
  /// duplicate or reorder a message, the result is a model that can produce them.
  static NetworkModel infer(long minDelayMicros, RecordedRandomDraws draws) {
    List<Delivery> all = draws.deliveries().values().stream().flatMap(List::stream).toList();
    double loss = share(all, Delivery::lost);
    double duplicate = share(all, it -> it.duplicateDelayMicros() != Delivery.NO_DUPLICATE);
    double overtake = share(all, Delivery::overtakes);
    if (loss + duplicate + overtake == 0) {
      return NetworkModel.calm(minDelayMicros, minDelayMicros);
    }
    // The draws do not say how much of a delay was normal, so every extra delay counts as lateness.
    long longestMicros = all.stream().mapToLong(Delivery::delayMicros).max().orElseThrow();
    return new NetworkModel(
        minDelayMicros,
        minDelayMicros,
        loss,
        duplicate,
        overtake,
        share(all, it -> it.delayMicros() > minDelayMicros),
        Math.clamp(longestMicros - minDelayMicros, 0, FaultPlan.NEVER));
  }

  private static long delay(ShareLinkFieldReader in) {
    long micros = in.number();
    if (micros > FaultPlan.NEVER) {
      throw new IllegalArgumentException("a delay of its network is too long");
    }
    return micros;
  }

  private static double ratio(ShareLinkFieldReader in) {
    return Double.longBitsToDouble(in.fixedLong());
  }

  private static double share(List<Delivery> all, Predicate<Delivery> counted) {
    return (double) all.stream().filter(counted).count() / Math.max(1, all.size());
  }
}
