package dev.faultline.custom.spec;

import dev.faultline.api.NodeId;

/// The sending or the delivery of a message. Its [#node] is the sender or the receiver,
/// respectively.
///
/// @param <T> the type of the message
public interface ObservedMessage<T> extends Event<T> {
  NodeId from();

  NodeId to();
}
