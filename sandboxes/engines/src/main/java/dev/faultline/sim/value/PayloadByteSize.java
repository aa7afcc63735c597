package dev.faultline.sim.value;

import dev.faultline.api.Payload;
import dev.faultline.sim.metering.Meter;
import org.jspecify.annotations.Nullable;

/// The size of a value as tasks count it: a number, a flag or a constant has eight bytes, a text
/// one for each character, and containers add nothing.
public final class PayloadByteSize extends PayloadLeafVisitor {

  private long bytes;

  private PayloadByteSize() {}

  /// The size of `value`; a strategy pays a step for each of its parts.
  public static long of(Payload value) {
    PayloadByteSize sink = new PayloadByteSize();
    sink.value(value);
    return sink.bytes;
  }

  @Override
  public void integer(long value) {
    bytes += Long.BYTES;
  }

  @Override
  public void real(double value) {
    bytes += Long.BYTES;
  }

  @Override
  public void value(@Nullable Object value) {
    Meter.tick(1);
    super.value(value);
  }

  @Override
  protected void leaf(@Nullable Object value) {
    if (value instanceof String text) {
      bytes += text.length();
    } else if (value instanceof byte[] array) {
      bytes += array.length;
    } else if (value != null) {
      bytes += Long.BYTES;
    }
  }
}
