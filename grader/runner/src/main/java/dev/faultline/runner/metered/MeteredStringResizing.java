package dev.faultline.runner.metered;

import dev.faultline.sim.metering.Meter;
import org.jspecify.annotations.Nullable;

/// Replaces the methods that indent strings or resize builders, and charges before they allocate.
public final class MeteredStringResizing {
  private static final int STREAM_STEPS = 100;

  private MeteredStringResizing() {}

  /// Replaces `text.indent(spaces)`.
  public static String indent(String text, int spaces) {
    chargeLines(text, Math.max(spaces, 0));
    return text.indent(spaces);
  }

  /// Replaces `text.stripIndent()`.
  public static String stripIndent(String text) {
    chargeLines(text, 0);
    return text.stripIndent();
  }

  /// Replaces `builder.repeat(text, count)`.
  public static StringBuilder repeat(
      StringBuilder builder, @Nullable CharSequence text, int count) {
    Meter.text((long) (text == null ? "null" : text).length() * count);
    return builder.repeat(text, count);
  }

  /// Replaces `builder.repeat(codePoint, count)`.
  public static StringBuilder repeat(StringBuilder builder, int codePoint, int count) {
    Meter.text((long) Character.charCount(codePoint) * count);
    return builder.repeat(codePoint, count);
  }

  /// Replaces `builder.ensureCapacity(capacity)`.
  public static void ensureCapacity(StringBuilder builder, int capacity) {
    if (capacity > builder.capacity()) {
      Meter.text(Math.max(capacity, 2L * builder.capacity()));
      builder.ensureCapacity(capacity);
    }
  }

  /// Replaces `builder.trimToSize()`.
  public static void trimToSize(StringBuilder builder) {
    Meter.text(builder.length());
    builder.trimToSize();
  }

  /// The JDK streams the lines, and creates two strings for each.
  private static void chargeLines(String text, int addedPerLine) {
    Meter.tick(STREAM_STEPS);
    Meter.text(2L * text.length());
    for (int i = 0; i <= text.length(); i++) {
      if (i == text.length() || text.charAt(i) == '\n' || text.charAt(i) == '\r') {
        Meter.text(addedPerLine);
        Meter.text(addedPerLine);
      }
    }
  }
}
