package dev.faultline.custom.api;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import java.util.List;

/// A node's access to the simulation. It is valid only during the callback that received it.
///
/// Your nodes may send each other any records. Replies, outputs, and messages to the exercise's own
/// nodes must consist of the exercise's records, without nulls.
public interface NodeContext extends Context {
  /// The kind of this node, such as `replica`.
  String kind();

  /// The nodes of a kind that the task names, in the order of their indices.
  List<NodeId> nodes(String kind);

  /// The other nodes of the same kind as this one.
  List<NodeId> peers();

  /// This node's disk, which also supports deletion and truncation.
  @Override
  NodeDisk disk();

  /// The peers that this node may send messages to: all of them, unless the task restricts the
  /// links.
  default List<NodeId> neighbours() {
    return peers();
  }

  /// Sends `result` to the client of `call`. It may be lost like any message. The client accepts
  /// the first reply that arrives.
  void reply(Call call, Payload result);

  /// Reports an output that the task requires, such as a delivered message. It is never lost.
  void emit(Payload output);

  /// Shows `value` in this node's box in panels and failing runs. It does not affect the verdict.
  ///
  /// @param name up to 20 lower-case letters, digits and hyphens; the first six names are shown
  void show(String name, String value);
}
