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
  /// The value of [#maxMessageBytes] if the task sets no limit, and in a real cluster.
  int DEFAULT_MAX_MESSAGE_BYTES = 256 << 10;

  /// The kind of this node, such as `replica`.
  String kind();

  /// The nodes of a kind that the task names, in the order of their indices. If the task has a seed
  /// node, this and [#peers] omit the nodes that you must discover.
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

  /// The size of `value` as a message or on the disk. [NodeDisk#sizeBytes] has the rules. It takes
  /// about as long as sending the value.
  default long sizeBytes(Payload value) {
    throw new UnsupportedOperationException("NodeContext.sizeBytes is not implemented");
  }

  /// The size that a message should not exceed, which is the same on all nodes. Derive the sizes of
  /// batches from it: a task's limit is scaled down to its small data, and a real cluster's is not.
  default int maxMessageBytes() {
    return DEFAULT_MAX_MESSAGE_BYTES;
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
