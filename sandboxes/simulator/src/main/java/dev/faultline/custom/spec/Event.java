package dev.faultline.custom.spec;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;

/// A request, an accepted reply or an output.
///
/// @param <T> the type of its value
public interface Event<T> {
  /// The operation, result or output.
  T value();

  /// The caller of a request or reply, or the node that emitted an output.
  NodeId node();

  /// Orders the events of a run: a later event has a higher index.
  int index();

  /// The true time, whatever the node's clock shows.
  long timeMicros();

  /// How often the node had crashed before this event.
  int incarnation();

  /// For a reply, its request. Any other event returns itself.
  Event<? extends Payload> request();
}
