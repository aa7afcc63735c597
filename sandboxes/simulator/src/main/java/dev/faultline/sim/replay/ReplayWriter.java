package dev.faultline.sim.replay;

import dev.faultline.sim.Fault;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RecordedRandomDraws;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Encodes a {@link ReplayableRun}, in the earliest version of the format that can hold it.
final class ReplayWriter {

  /// The format version with bounds and a [network model][NetworkModelCodec].
  static final int WITH_NETWORK = 3;

  /// The format version for plans with bounds.
  static final int BOUNDED = 2;

  /// The format version for plans without bounds.
  static final int VERSION = 1;

  // These are the flag bits in the first byte of a message's outcome.
  static final int LOST = 1;
  static final int REORDERED = 2;
  static final int DUPLICATED = 4;

  private final ShareLinkFieldWriter out = new ShareLinkFieldWriter();

  byte[] write(ReplayableRun replay) {
    Plan plan = replay.plan();
    NetworkModel network = plan.faults().network();
    long minDelay = network.minDelayMicros();
    int version = version(replay);
    out.octet(version).text(replay.role()).text(replay.family());
    out.number(plan.sizes().size());
    plan.sizes().forEach(out::number);
    if (version >= BOUNDED) {
      out.number(plan.bounds().size());
      plan.bounds().forEach(out::number);
    }
    out.number(plan.operations().size());
    for (Operation operation : plan.operations()) {
      out.number(operation.atMicros()).number(operation.node()).text(operation.what());
    }
    out.number(minDelay).number(plan.faults().healMicros()).number(plan.faults().endMicros());
    out.number(plan.faults().faults().size());
    for (Fault fault : plan.faults().faults()) {
      FaultCodec.write(fault, out);
    }
    deliveries(replay.draws().deliveries(), minDelay);
    lists(replay.draws().randoms(), draw -> out.fixedLong(draw));
    lists(replay.draws().survivors(), count -> out.number(count));
    if (version >= WITH_NETWORK) {
      NetworkModelCodec.write(network, out);
    }
    return out.bytes();
  }

  private static int version(ReplayableRun replay) {
    NetworkModel network = replay.plan().faults().network();
    long minDelay = network.minDelayMicros();
    if (!network.equals(NetworkModel.calm(minDelay, minDelay))) {
      return WITH_NETWORK;
    }
    return replay.plan().bounds().isEmpty() ? VERSION : BOUNDED;
  }

  /// Writes, for each link, the message outcomes that differ from the default.
  private void deliveries(
      Map<Integer, List<RecordedRandomDraws.Delivery>> deliveries, long minDelay) {
    out.number(deliveries.size());
    for (Map.Entry<Integer, List<RecordedRandomDraws.Delivery>> link :
        new TreeMap<>(deliveries).entrySet()) {
      List<RecordedRandomDraws.Delivery> written =
          IntStream.range(0, link.getValue().size())
              .filter(index -> isWritten(index, link.getValue(), minDelay))
              .mapToObj(link.getValue()::get)
              .toList();
      out.number(link.getKey()).number(written.size());
      long previous = 0;
      for (RecordedRandomDraws.Delivery delivery : written) {
        out.number(delivery.sentMicros() - previous);
        delivery(delivery);
        previous = delivery.sentMicros();
      }
    }
  }

  /// A default outcome is written too if another has the same send time, since they replay in
  /// order.
  private static boolean isWritten(
      int index, List<RecordedRandomDraws.Delivery> all, long minDelay) {
    long sent = all.get(index).sentMicros();
    return !all.get(index).equals(RecordedRandomDraws.Delivery.ordinary(sent, minDelay))
        || (index > 0 && all.get(index - 1).sentMicros() == sent)
        || (index + 1 < all.size() && all.get(index + 1).sentMicros() == sent);
  }

  private void delivery(RecordedRandomDraws.Delivery delivery) {
    boolean duplicated =
        delivery.duplicateDelayMicros() != RecordedRandomDraws.Delivery.NO_DUPLICATE;
    out.octet(
        (delivery.lost() ? LOST : 0)
            | (delivery.overtakes() ? REORDERED : 0)
            | (duplicated ? DUPLICATED : 0));
    out.number(delivery.delayMicros());
    if (duplicated) {
      out.number(delivery.duplicateDelayMicros());
    }
  }

  private <T> void lists(Map<Integer, List<T>> lists, Consumer<? super T> write) {
    out.number(lists.size());
    for (Map.Entry<Integer, List<T>> list : new TreeMap<>(lists).entrySet()) {
      out.number(list.getKey()).number(list.getValue().size());
      list.getValue().forEach(write);
    }
  }
}
