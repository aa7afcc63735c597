package dev.faultline.runner.metered;

import dev.faultline.sim.metering.Meter;

/// Replaces the methods that search, compare or copy a region of a string, and charges by its
/// length.
public final class MeteredStringRegions {

  private MeteredStringRegions() {}

  /// Replaces `text.indexOf(part, from, to)`.
  public static int indexOf(String text, String part, int from, int to) {
    String region = text.substring(from, to);
    Meter.scan(region.length());
    int at = MeteredStringMethods.indexOf(region, part);
    return at < 0 ? -1 : from + at;
  }

  /// Replaces `text.regionMatches(from, other, otherFrom, length)`.
  public static boolean regionMatches(
      String text, int from, String other, int otherFrom, int length) {
    return regionMatches(text, /* ignoreCase= */ false, from, other, otherFrom, length);
  }

  /// Replaces `text.regionMatches(ignoreCase, from, other, otherFrom, length)`.
  public static boolean regionMatches(
      String text, boolean ignoreCase, int from, String other, int otherFrom, int length) {
    Meter.tick(Math.clamp(length, 0, text.length()));
    return text.regionMatches(ignoreCase, from, other, otherFrom, length);
  }

  /// Replaces `text.contentEquals(other)`.
  public static boolean contentEquals(String text, CharSequence other) {
    Meter.scan(text.length());
    return text.contentEquals(other);
  }

  /// Replaces `text.getChars(from, to, target, at)`.
  public static void getChars(CharSequence text, int from, int to, char[] target, int at) {
    Meter.scan(Math.min(to - from, target.length));
    text.getChars(from, to, target, at);
  }

  /// Replaces `text.getChars(from, to, target, at)`.
  public static void getChars(String text, int from, int to, char[] target, int at) {
    getChars((CharSequence) text, from, to, target, at);
  }

  /// Replaces `text.getChars(from, to, target, at)`.
  public static void getChars(StringBuilder text, int from, int to, char[] target, int at) {
    getChars((CharSequence) text, from, to, target, at);
  }
}
