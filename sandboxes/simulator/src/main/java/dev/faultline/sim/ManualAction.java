package dev.faultline.sim;

import java.util.List;

/// One manual intervention in a run. Messages are named by the trace event that sent them.
///
/// An action is applied as soon as the trace has event `atEvent`, and before any pending event;
/// actions at the same event are applied in order. Each records its own event, so a later action
/// has a later index.
public sealed interface ManualAction {

  /// Index of the trace event after which it is done, from 0.
  int atEvent();

  /// Loses a message that is in flight, with all its copies.
  record Drop(int atEvent, int message) implements ManualAction {}

  /// Delivers a duplicate of a message, even if the original was lost.
  record Duplicate(int atEvent, int message) implements ManualAction {}

  /// Holds an in-flight message until it is manually delivered or dropped.
  record Hold(int atEvent, int message) implements ManualAction {}

  /// Delivers an in-flight or held message now, even across a partition. It is lost only if its
  /// node is down.
  record Deliver(int atEvent, int message) implements ManualAction {}

  /// Delays an in-flight message by `micros`.
  record Delay(int atEvent, int message, long micros) implements ManualAction {

    /// The maximum delay of one action: a minute.
    public static final long MAX_MICROS = 60_000_000;

    public Delay {
      if (micros < 1 || micros > MAX_MICROS) {
        throw new IllegalArgumentException(
            "a delay of " + micros + " us is not in [1, " + MAX_MICROS + "]");
      }
    }
  }

  /// Crashes a node, which then stays down.
  record Crash(int atEvent, int node, CrashTiming timing) implements ManualAction {}

  /// Crashes a node within a callback, right after its read, write or sync `atEvent`. It then stays
  /// down.
  record PowerCut(int atEvent, int node, PowerCutMode mode) implements ManualAction {}

  /// Starts a node that is down.
  record Restart(int atEvent, int node) implements ManualAction {}

  /// Partitions the nodes of `group` from all others, in both directions.
  ///
  /// @param group indices of nodes
  record Cut(int atEvent, List<Integer> group) implements ManualAction {

    public Cut {
      group = List.copyOf(group);
    }
  }

  /// Heals all manual partitions.
  record Heal(int atEvent) implements ManualAction {}

  /// Sends a client request to a node.
  record Ask(int atEvent, int node, String what) implements ManualAction {

    /// The maximum length of a request in a link.
    public static final int MAX_BYTES = 1_000;
  }

  /// When a crash occurs.
  enum CrashTiming {
    /// Immediately.
    NOW,
    /// Just before the node's next sync takes effect.
    BEFORE_SYNC,
    /// Just after the node's next sync takes effect.
    AFTER_SYNC
  }
}
