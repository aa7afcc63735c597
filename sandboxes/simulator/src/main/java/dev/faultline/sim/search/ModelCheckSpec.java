package dev.faultline.sim.search;

import dev.faultline.api.Payload;
import dev.faultline.sim.Monitor;
import dev.faultline.sim.NodeSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A system that is small enough for exhaustive search: its nodes, client requests, faults and
/// invariants. It must not change during a search.
public non-sealed interface ModelCheckSpec extends ModelCheckTarget {

  /// The nodes, by index. Their programs share no mutable state.
  List<NodeSpec> nodes();

  /// The client requests. Each arrives at most once, in any order, and only while its node is up.
  default List<Request> requests() {
    return List.of();
  }

  /// The faults to explore.
  ModelCheckFaultModel rules();

  /// Whether the fault model's crashes apply to `node`.
  default boolean mayCrash(int node) {
    return true;
  }

  /// The conditions that must hold in every state.
  List<ModelCheckInvariant> invariants();

  /// A new monitor that observes every send, or null. Its state is part of the global state. It
  /// receives -1 as the event number.
  default @Nullable Monitor monitor() {
    return null;
  }

  /// A client request to `node`.
  record Request(int node, Payload payload) {}
}
