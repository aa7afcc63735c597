package dev.faultline.check;

/// How many random histories a checker's test uses.
public final class HistoryCounts {

  private HistoryCounts() {}

  /// `sweep` under `./faultline test --full`, otherwise `sample`.
  public static int of(int sample, int sweep) {
    return Boolean.getBoolean("faultline.full") ? sweep : sample;
  }
}
