package dev.faultline.custom;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;

/// The messages between clients and servers.
public final class ClientProtocol {
  private ClientProtocol() {}

  /// A client's call `number`.
  public record Request(int number, Payload operation) implements Payload {}

  /// The reply to call `number`.
  public record Reply(int number, Payload result) implements Payload {}

  /// An operation for which the fuzzer chooses the server. To the servers, it is as if the client's
  /// attempts at the others were lost.
  public record DirectedOperation(NodeId server, Payload operation) implements Payload {}

  /// Makes a client send a copy of its current request to `server`.
  public record Resend(NodeId server) implements Payload {}

  /// An operation that is passed directly to a node. The wrapper distinguishes it from a message
  /// that the node sends to itself.
  public record LocalCall(Payload operation) implements Payload {}
}
