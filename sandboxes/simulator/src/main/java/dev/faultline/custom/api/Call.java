package dev.faultline.custom.api;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;

/// Identifies a request. It can be stored or sent to another node, which may then reply.
///
/// The exception is a client that you implement yourself. It gets one operation at a time, always
/// with the number 0, and only that client can reply. A reply completes its current operation.
///
/// @param client the node that made the request
/// @param number counts that node's requests from 1; a remote client makes one at a time
public record Call(NodeId client, int number) implements Payload {}
