package api;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;

/// The records of a test exercise that hands out unique ids.
public interface Tickets {
  record Take() implements Payload {}

  record Ticket(String id) implements Payload {}

  record Issuer(NodeId node) implements Payload {}
}
