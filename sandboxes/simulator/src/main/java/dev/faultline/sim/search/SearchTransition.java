package dev.faultline.sim.search;

import dev.faultline.api.Payload;
import org.jspecify.annotations.Nullable;

/// One event on the path to a state.
///
/// @param node the node at which it happens
/// @param from the sender of a delivered message, else `node`
/// @param payload the message, request, or timer's tag; null for a crash or a restart
/// @param io the I/O step of this callback at which the node crashes, from 0; -1 where it does not
/// @param lost which of the unsynced writes the crash loses: bit 0 is the oldest
public record SearchTransition(
    Kind kind, int node, int from, @Nullable Payload payload, int io, long lost) {

  /// The event type.
  public enum Kind {
    /// A message arrives.
    DELIVER,
    /// A client request arrives.
    ASK,
    /// A timer fires.
    TIMER,
    /// A node crashes between two events.
    CRASH,
    /// A node that is down starts again.
    RESTART
  }
}
