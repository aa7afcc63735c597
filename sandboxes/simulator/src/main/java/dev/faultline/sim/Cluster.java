package dev.faultline.sim;

import dev.faultline.api.Payload;
import java.util.List;

/// The nodes, the client requests and the monitor that an engine gives the simulator for one run.
/// Each run has a new instance.
public interface Cluster {

  /// Called before the run starts; `marks` records the cluster's own trace events.
  default void begin(Marks marks) {
    monitor().begin(marks);
  }

  /// The nodes, by index.
  List<NodeSpec> nodes();

  /// The message for `operation`. Its node receives it from itself, and it cannot be lost.
  Payload request(Operation operation);

  /// Observes and checks the run.
  Monitor monitor();
}
