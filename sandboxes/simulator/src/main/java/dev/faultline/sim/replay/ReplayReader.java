package dev.faultline.sim.replay;

import dev.faultline.sim.Fault;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RecordedRandomDraws;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Decodes the output of {@link ReplayWriter}. All input is untrusted.
final class ReplayReader {

  private static final int MAX_NAME = 40;
  private static final int MAX_OPERATION_TEXT = 1_000;
  private static final int MAX_BOUNDS = 16;
  private static final int MAX_FAULTS = 1_000;
  private static final int MAX_DRAWS = 2 * ReplayableRun.MAX_DRAWS;

  /// One for each ordered pair of nodes.
  private static final int MAX_LINKS = Plan.MAX_NODES * Plan.MAX_NODES;

  private final ShareLinkFieldReader in;
  private int parts;

  ReplayReader(byte[] bytes) {
    in = new ShareLinkFieldReader(bytes);
  }

  ReplayableRun read() {
    int version = in.octet();
    if (version < ReplayWriter.VERSION || version > ReplayWriter.WITH_NETWORK) {
      throw new IllegalArgumentException("its version " + version + " is not known here");
    }
    String role = in.text(MAX_NAME);
    String family = in.text(MAX_NAME);
    List<Integer> sizes = list(Plan.MAX_NODES, "sizes", in::integer);
    boolean isBounded = version >= ReplayWriter.BOUNDED;
    List<Integer> bounds = isBounded ? list(MAX_BOUNDS, "bounds", in::integer) : List.of();
    List<Operation> operations = list(Plan.MAX_OPERATIONS, "operations", this::operation);
    long minDelay = in.number();
    long healMicros = in.number();
    long endMicros = in.number();
    // Each size is capped so that the sum cannot overflow. `Plan` rejects too many nodes below.
    int nodes = sizes.stream().mapToInt(size -> Math.min(size, Plan.MAX_NODES + 1)).sum();
    List<Fault> faults = list(MAX_FAULTS, "faults", () -> FaultCodec.read(in, nodes));
    RecordedRandomDraws draws =
        new RecordedRandomDraws(deliveries(), lists(in::fixedLong), lists(in::integer));
    NetworkModel network =
        version >= ReplayWriter.WITH_NETWORK
            ? NetworkModelCodec.read(in, minDelay)
            : NetworkModelCodec.infer(minDelay, draws);
    in.end();
    FaultPlan faultPlan = new FaultPlan(network, faults, healMicros, endMicros);
    Plan plan = new Plan(sizes, bounds, operations, faultPlan);
    return new ReplayableRun(role, family, plan, draws);
  }

  private Operation operation() {
    return new Operation(in.number(), in.integer(), in.text(MAX_OPERATION_TEXT));
  }

  private Map<Integer, List<RecordedRandomDraws.Delivery>> deliveries() {
    Map<Integer, List<RecordedRandomDraws.Delivery>> deliveries = new LinkedHashMap<>();
    for (int left = in.integer(MAX_LINKS, "links"); left > 0; left--) {
      int link = in.integer(MAX_LINKS, "links");
      List<RecordedRandomDraws.Delivery> ofLink = new ArrayList<>();
      long sentMicros = 0;
      for (int remaining = in.integer(MAX_DRAWS, "draws"); remaining > 0; remaining--) {
        sentMicros += in.number();
        ofLink.add(delivery(sentMicros));
        count();
      }
      deliveries.put(link, ofLink);
    }
    return deliveries;
  }

  private RecordedRandomDraws.Delivery delivery(long sentMicros) {
    int bits = in.octet();
    long delayMicros = in.number();
    long duplicateMicros =
        (bits & ReplayWriter.DUPLICATED) == 0
            ? RecordedRandomDraws.Delivery.NO_DUPLICATE
            : in.number();
    return new RecordedRandomDraws.Delivery(
        sentMicros,
        delayMicros,
        (bits & ReplayWriter.LOST) != 0,
        (bits & ReplayWriter.REORDERED) != 0,
        duplicateMicros);
  }

  private <T> Map<Integer, List<T>> lists(Supplier<T> element) {
    Map<Integer, List<T>> lists = new LinkedHashMap<>();
    for (int left = in.integer(Plan.MAX_NODES, "nodes"); left > 0; left--) {
      int node = in.integer(Plan.MAX_NODES, "nodes");
      lists.put(node, list(MAX_DRAWS, "draws", element));
    }
    return lists;
  }

  private <T> List<T> list(int max, String label, Supplier<T> element) {
    List<T> list = new ArrayList<>();
    for (int left = in.integer(max, label); left > 0; left--) {
      list.add(element.get());
      count();
    }
    return list;
  }

  /// Limits the total number of parts, since a short input can declare many.
  private void count() {
    if (++parts > MAX_DRAWS) {
      throw new IllegalArgumentException("it has more than " + MAX_DRAWS + " parts");
    }
  }
}
