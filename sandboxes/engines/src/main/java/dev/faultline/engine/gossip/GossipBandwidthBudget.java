package dev.faultline.engine.gossip;

import dev.faultline.api.Payload;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanCheck;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Sentence;
import java.util.Optional;

/// Limits what gossiping nodes send, on average per node, in fault-free runs with large values. A
/// node may send [#COPIES] of each value, plus [#TICK_BYTES] for each *tick*, or gossip round. Once
/// the nodes are idle, only the allowance per tick remains.
final class GossipBandwidthBudget {

  /// Flooding 16 nodes takes 14 copies.
  static final int COPIES = 8;

  static final int TICK_BYTES = 4_000;
  static final int TICK_MESSAGES = 8;

  /// The nodes count as idle this many ticks after the last change, and are then observed for
  /// `IDLE_TICKS`.
  static final int SETTLING_TICKS = 10;

  static final int IDLE_TICKS = 20;

  /// The budget is an average over this many large values. A correct design may exceed it on fewer:
  /// Plumtree floods the first value to build its tree.
  private static final int MIN_VALUES = 11;

  /// Keeps the shrinker from removing large values from a run that exceeds the budget.
  static final PlanCheck WHOLE_WORKLOAD =
      PlanChecks.that(
          "there are no large values, or at least " + MIN_VALUES,
          plan -> largeValues(plan) == 0 || largeValues(plan) >= MIN_VALUES);

  private final int nodes;

  /// The total size of the large values that the plan writes.
  private final long valueBytes;

  private long bytes;
  private long idleBytes;
  private long idleMessages;

  private GossipBandwidthBudget(int nodes, long valueBytes) {
    this.nodes = nodes;
    this.valueBytes = valueBytes;
  }

  /// Empty if `plan` has no large values.
  static Optional<GossipBandwidthBudget> of(Plan plan) {
    long large = largeValues(plan);
    return large == 0
        ? Optional.empty()
        : Optional.of(new GossipBandwidthBudget(plan.nodeCount(), large * Wish.LARGE_CHARACTERS));
  }

  /// Counts `message`, and returns the violation if it exceeds the budget.
  ///
  /// @param ticks the number of ticks that have begun since the start
  Optional<Sentence> spend(Payload message, long ticks, boolean isIdle) {
    long size = GossipMessageSize.of(message);
    bytes += size;
    idleBytes = isIdle ? idleBytes + size : 0;
    idleMessages = isIdle ? idleMessages + 1 : 0;
    long allowed = COPIES * valueBytes + TICK_BYTES * ticks;
    if (bytes > nodes * allowed) {
      return Optional.of(Sentence.of("broken.bytes", allowed, ticks, valueBytes, COPIES));
    }
    if (idleBytes > (long) nodes * IDLE_TICKS * TICK_BYTES) {
      return Optional.of(Sentence.of("broken.resting-bytes", TICK_BYTES));
    }
    if (idleMessages > (long) nodes * IDLE_TICKS * TICK_MESSAGES) {
      return Optional.of(Sentence.of("broken.resting-messages", TICK_MESSAGES));
    }
    return Optional.empty();
  }

  private static long largeValues(Plan plan) {
    return plan.operations().stream().filter(it -> it.what().endsWith(Wish.LARGE)).count();
  }
}
