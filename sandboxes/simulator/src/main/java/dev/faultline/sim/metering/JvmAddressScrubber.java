package dev.faultline.sim.metering;

import java.util.regex.Pattern;

/// Removes the addresses from JVM messages, because they differ from run to run: those of class
/// loaders (`loader dev.faultline.sim.metering.StrategyLoader @ae6`), however short, and of lambda
/// classes (`/0x000078e0`).
public final class JvmAddressScrubber {

  private static final Pattern ADDRESS =
      Pattern.compile("(?<=loader \\S{1,200} )@[0-9a-f]+|/0x[0-9a-f]+");

  private JvmAddressScrubber() {}

  /// `text` without addresses.
  public static String scrub(String text) {
    return ADDRESS.matcher(text).replaceAll("");
  }
}
