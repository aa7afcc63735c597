package dev.faultline.custom.spec;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import java.util.List;

/// The nodes of one kind.
public interface Nodes {
  /// The node at `position`, from 0.
  NodeId get(int position);

  List<NodeId> all();

  /// Lets the learner's code on these nodes emit outputs of `type`. The author's nodes may emit any
  /// record.
  Nodes emits(Class<? extends Payload> type);
}
