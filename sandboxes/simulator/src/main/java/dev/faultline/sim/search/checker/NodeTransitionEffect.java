package dev.faultline.sim.search.checker;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The effect of a step at a node in some local state, which is the same in every global state.
///
/// @param id its number, from 0
/// @param next the node's state after it
/// @param sends numbers of the messages that were sent, in order
/// @param delta the network change; see {@link NetworkStateInternTable}
/// @param observation the monitor's input; see {@link MonitorStateInternTable}
/// @param entries the callback's actions, for the trace
/// @param usesUnmodelled whether the program used the clock or random numbers
/// @param thrown the exception of the program under test, which ends the search; or null
record NodeTransitionEffect(
    int id,
    ModelCheckNodeEvent step,
    LocalNodeState next,
    List<Integer> sends,
    int delta,
    int observation,
    List<CallbackTraceEntry> entries,
    boolean usesUnmodelled,
    @Nullable Throwable thrown) {

  /// Whether it changes nothing when the node is in state `before`.
  boolean isNoOp(int before) {
    return next.id() == before && delta == NetworkStateInternTable.NO_CHANGE && thrown == null;
  }
}
