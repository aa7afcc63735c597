package dev.faultline.engine.gossip;

import dev.faultline.api.Payload;
import dev.faultline.sim.value.PayloadByteSize;

/// The size of a message in bytes: 32 for the header, 8 per number, and 1 per character or other
/// value.
final class GossipMessageSize {

  private static final int HEADER_BYTES = 32;

  private GossipMessageSize() {}

  /// @param message as the simulator has copied it, so that no code of a strategy is called
  static long of(Payload message) {
    return HEADER_BYTES + PayloadByteSize.compact(message);
  }
}
