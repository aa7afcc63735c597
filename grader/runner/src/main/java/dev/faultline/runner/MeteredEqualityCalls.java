package dev.faultline.runner;

import dev.faultline.sim.metering.Meter;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Calls `equals`, `hashCode` and `compareTo` for metered code, and charges for the bytes that a
/// `ByteBuffer` reads in them. This class is not metered, so other objects pay nothing for the
/// check.
public final class MeteredEqualityCalls {

  private MeteredEqualityCalls() {}

  /// Returns `one.equals(other)`.
  public static boolean equal(Object one, @Nullable Object other) {
    charge(one);
    return one.equals(other);
  }

  /// Returns `object.hashCode()`.
  public static int hash(Object object) {
    charge(object);
    return object.hashCode();
  }

  /// Returns `one.compareTo(other)`.
  public static <T> int compare(Comparable<T> one, T other) {
    charge(one);
    return one.compareTo(other);
  }

  private static void charge(Object object) {
    if (object instanceof ByteBuffer buffer) {
      Meter.tick(buffer.remaining());
    }
  }
}
