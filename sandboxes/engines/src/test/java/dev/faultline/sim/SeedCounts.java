package dev.faultline.sim;

/// How many seeds a randomized test uses.
public final class SeedCounts {

  private SeedCounts() {}

  /// `sweep` under `./faultline test --full`, otherwise `sample`.
  public static int of(int sample, int sweep) {
    return Boolean.getBoolean("faultline.full") ? sweep : sample;
  }
}
