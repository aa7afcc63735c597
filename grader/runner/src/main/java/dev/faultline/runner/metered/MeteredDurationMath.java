package dev.faultline.runner.metered;

import dev.faultline.sim.metering.Meter;
import java.time.Duration;
import java.time.Instant;

/// Replaces the methods of `Duration` and `Instant` that parse or use `BigDecimal`, to charge for
/// that.
public final class MeteredDurationMath {
  private static final int STEPS = 100;

  private MeteredDurationMath() {}

  /// Replaces `duration.multipliedBy(factor)`.
  public static Duration multipliedBy(Duration duration, long factor) {
    Meter.tick(STEPS);
    return duration.multipliedBy(factor);
  }

  /// Replaces `duration.dividedBy(divisor)`.
  public static Duration dividedBy(Duration duration, long divisor) {
    Meter.tick(STEPS);
    return duration.dividedBy(divisor);
  }

  /// Replaces `duration.dividedBy(divisor)`.
  public static long dividedBy(Duration duration, Duration divisor) {
    Meter.tick(10 * STEPS);
    return duration.dividedBy(divisor);
  }

  /// Replaces `duration.negated()`.
  public static Duration negated(Duration duration) {
    return multipliedBy(duration, -1);
  }

  /// Replaces `duration.abs()`.
  public static Duration abs(Duration duration) {
    return duration.isNegative() ? negated(duration) : duration;
  }

  /// Replaces `Duration.parse(text)`.
  public static Duration parseDuration(CharSequence text) {
    chargeParse(text);
    return Duration.parse(text);
  }

  /// Replaces `Instant.parse(text)`.
  public static Instant parseInstant(CharSequence text) {
    chargeParse(text);
    return Instant.parse(text);
  }

  private static void chargeParse(CharSequence text) {
    Meter.tick(5 * STEPS);
    LengthCostMeter.chargeParse(text);
  }
}
