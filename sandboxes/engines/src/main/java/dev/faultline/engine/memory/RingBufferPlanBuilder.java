package dev.faultline.engine.memory;

import dev.faultline.sim.Fault;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Builds one plan from calls, their messages, and kills.
final class RingBufferPlanBuilder {

  /// An access takes 0.1 to 0.3 ms, and so does a store to arrive.
  static final NetworkModel IN_ORDER = NetworkModel.calm(100, 300);

  /// After so long, a call of some dozen accesses is over.
  static final long APART_MICROS = 20_000;

  /// What a strategy could mistake for a mark of its own.
  private static final List<Integer> ODD =
      List.of(0, 0, 0, -1, 1, 2, Integer.MIN_VALUE, Integer.MAX_VALUE);

  private final SeededRandom random;
  private final RingBufferSize extent;
  private final List<Operation> operations = new ArrayList<>();
  private final List<Fault> faults = new ArrayList<>();
  private final boolean isOdd;
  private final boolean isLong;
  private List<Integer> message = List.of();
  private int puts;
  private long nowMicros;

  RingBufferPlanBuilder(SeededRandom random, RingBufferSize extent) {
    this.random = random;
    this.extent = extent;
    isOdd = random.nextBoolean();
    isLong = random.index(4) == 0;
  }

  /// A ring of any size; small ones go round more often.
  static RingBufferSize anyExtent(SeededRandom random) {
    return new RingBufferSize(upTo(random), upTo(random));
  }

  /// Stores that overtake one another, and processes that stand still for a while.
  static NetworkModel disorder(SeededRandom random) {
    double late = 0.03 * (1 + random.index(6));
    return new NetworkModel(100, 300, 0, 0.05, 0.5, late, random.between(2_000, 12_000));
  }

  /// One call of `side`.
  Operation call(long atMicros, int side) {
    if (side == RingBufferTopology.CONSUMER) {
      return new Operation(atMicros, side, RingBufferCluster.CALL);
    }
    if (!isOdd || random.index(4) != 0) {
      int length = isLong ? extent.longest() : random.index(extent.longest() + 1);
      message = isOdd ? odd(length) : RingBufferCluster.numbered(puts++, length);
    }
    return put(atMicros, message);
  }

  private static Operation put(long atMicros, List<Integer> message) {
    StringBuilder what = new StringBuilder(RingBufferCluster.PUT);
    for (int number : message) {
      what.append(' ').append(number);
    }
    return new Operation(atMicros, RingBufferTopology.PRODUCER, what.toString());
  }

  /// So many calls of `side`, each when all before it is over.
  RingBufferPlanBuilder alone(int side, int calls) {
    for (int i = 0; i < calls; i++) {
      operations.add(call(nowMicros, side));
      nowMicros += APART_MICROS;
    }
    return this;
  }

  /// The producer puts `numbers` when all earlier calls are over.
  RingBufferPlanBuilder put(List<Integer> numbers) {
    operations.add(put(nowMicros, numbers));
    nowMicros += APART_MICROS;
    return this;
  }

  /// `side` is killed between two calls, and recovers before the next.
  RingBufferPlanBuilder restart(int side) {
    faults.add(new Fault.Crash(side, nowMicros, 100));
    nowMicros += APART_MICROS;
    return this;
  }

  /// Both call at once, each at a pace of its own; each is killed up to `kills` times meanwhile.
  RingBufferPlanBuilder together(int kills) {
    long callMicros = 200L * (extent.longest() / 2 + 4);
    long span = callMicros * random.between(8, 16 + 4L * extent.capacity());
    for (int side : RingBufferTopology.BOTH) {
      long pace = callMicros * random.between(2, 5);
      for (long at = random.between(0, pace); at < span; at += random.between(0, pace)) {
        operations.add(call(nowMicros + at, side));
      }
    }
    int first = random.index(2);
    kill(first, kills == 0 ? 0 : 1 + random.index(kills), span);
    kill(RingBufferTopology.other(first), random.index(kills + 1), span);
    nowMicros += span + 3 * APART_MICROS;
    return this;
  }

  /// The ring is emptied, filled and emptied, which shows what is lost or stuck.
  RingBufferPlanBuilder proof() {
    int calls = extent.capacity() + RingBufferChecker.TRIES;
    return alone(RingBufferTopology.CONSUMER, calls + 1)
        .alone(RingBufferTopology.PRODUCER, calls)
        .alone(RingBufferTopology.CONSUMER, calls);
  }

  Plan plan(NetworkModel network) {
    operations.sort(Comparator.comparingLong(Operation::atMicros));
    FaultPlan trouble = new FaultPlan(network, faults, nowMicros, nowMicros + 3 * APART_MICROS);
    return new Plan(RingBufferTopology.SIZES, extent.bounds(), operations, trouble);
  }

  private static int upTo(SeededRandom random) {
    return 1 + random.index(random.nextBoolean() ? 2 : RingBufferSize.MAX);
  }

  private List<Integer> odd(int length) {
    return IntStream.range(0, length)
        .mapToObj(_ -> random.index(4) == 0 ? random.nextInt() : ODD.get(random.index(ODD.size())))
        .toList();
  }

  /// Mostly it is soon back, and may be killed again while it recovers.
  private void kill(int side, int times, long span) {
    long at = 0;
    for (int i = 0; i < times && at < span; i++) {
      at += i > 0 && random.nextBoolean() ? random.between(1, 1_000) : random.between(1, span - at);
      long down = random.index(4) == 0 ? random.between(1, APART_MICROS) : random.between(1, 500);
      faults.add(new Fault.Crash(side, nowMicros + at, down));
      at += down;
    }
  }
}
