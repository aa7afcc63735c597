package dev.faultline.runner.metered;

import dev.faultline.sim.metering.Meter;
import org.jspecify.annotations.Nullable;

/// Charges the lengths of texts and arrays, for the methods that `charges.txt` lists.
public final class LengthCostMeter {

  /// An ordinary number has no more characters than this.
  private static final int NUMBER_LENGTH = 64;

  private static final int STEPS_PER_DIGIT = 4;

  private LengthCostMeter() {}

  /// A text is parsed as a number, which takes much longer than copying it.
  public static void chargeParse(@Nullable CharSequence text) {
    chargeCopy(text);
    if (text != null && text.length() > NUMBER_LENGTH) {
      Meter.tick(
          Math.clamp(
              (long) STEPS_PER_DIGIT * (text.length() - NUMBER_LENGTH), 0, Integer.MAX_VALUE));
    }
  }

  /// Charges for scanning a string.
  public static void chargeScan(@Nullable CharSequence text) {
    Meter.scan(text == null ? 0 : text.length());
  }

  /// Charges for scanning and copying a string.
  public static void chargeCopy(@Nullable CharSequence text) {
    Meter.text(text == null ? 0 : text.length());
  }

  /// Charges for copying characters.
  public static void chargeCopy(char @Nullable [] characters) {
    Meter.text(characters == null ? 0 : characters.length);
  }

  /// Charges for copying bytes.
  public static void chargeCopy(byte @Nullable [] bytes) {
    Meter.text(bytes == null ? 0 : bytes.length);
  }
}
