package dev.faultline.engine.gossip;

import dev.faultline.api.Payload;
import dev.faultline.sim.value.PayloadLeafVisitor;
import org.jspecify.annotations.Nullable;

/// The size of a message in bytes: 32 for the header, 8 per number, and 1 per character or other
/// value.
final class GossipMessageSize extends PayloadLeafVisitor {

  private static final int HEADER_BYTES = 32;

  private long bytes = HEADER_BYTES;

  private GossipMessageSize() {}

  /// @param message as the simulator has copied it, so that no code of a strategy is called
  static long of(Payload message) {
    GossipMessageSize size = new GossipMessageSize();
    size.value(message);
    return size.bytes;
  }

  @Override
  public void integer(long value) {
    bytes += Long.BYTES;
  }

  @Override
  public void real(double value) {
    bytes += Double.BYTES;
  }

  @Override
  protected void leaf(@Nullable Object value) {
    if (value instanceof String text) {
      bytes += text.length();
    } else if (value instanceof byte[] octets) {
      bytes += octets.length;
    } else {
      bytes += value instanceof Number ? Long.BYTES : 1;
    }
  }
}
