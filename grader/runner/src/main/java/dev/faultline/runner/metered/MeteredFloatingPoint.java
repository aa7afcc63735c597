package dev.faultline.runner.metered;

import dev.faultline.sim.metering.Meter;

/// Replaces floating-point methods that take much longer than an ordinary call.
public final class MeteredFloatingPoint {
  /// The JDK compiles a regular expression in each call.
  private static final int HEX_STEPS = 500;

  private MeteredFloatingPoint() {}

  /// Replaces `Math.IEEEremainder(dividend, divisor)`.
  public static double remainder(double dividend, double divisor) {
    // The JDK loops once for each bit between the two exponents.
    Meter.tick(
        Double.PRECISION + Math.max(0, Math.getExponent(dividend) - Math.getExponent(divisor)));
    return StrictMath.IEEEremainder(dividend, divisor);
  }

  /// Replaces `Double.toHexString(value)`.
  public static String toHexString(double value) {
    Meter.tick(HEX_STEPS);
    return Double.toHexString(value);
  }

  /// Replaces `Float.toHexString(value)`.
  public static String toHexString(float value) {
    Meter.tick(HEX_STEPS);
    return Float.toHexString(value);
  }
}
