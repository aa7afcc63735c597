package dev.faultline.bench;

import java.util.Locale;

/// One benchmark measurement, with its percentiles and its target.
///
/// @param name what was measured
/// @param unit of all the numbers here
/// @param rounds the number of samples
/// @param low 10th percentile
/// @param high 90th percentile
/// @param goal the target for the median
record BenchmarkMeasurement(
    String name, String unit, int rounds, double median, double low, double high, Goal goal) {

  /// A lower or upper bound that a result should meet.
  record Goal(double target, boolean higherIsBetter) {

    /// For a figure that is only reported.
    static final Goal NONE = new Goal(Double.POSITIVE_INFINITY, false);
  }

  /// Summarises `samples`, which must not be empty.
  static BenchmarkMeasurement of(String name, String unit, double[] samples, Goal goal) {
    double[] sorted = samples.clone();
    java.util.Arrays.sort(sorted);
    return new BenchmarkMeasurement(
        name,
        unit,
        sorted.length,
        percentile(sorted, 0.5),
        percentile(sorted, 0.1),
        percentile(sorted, 0.9),
        goal);
  }

  /// Whether the median meets the target.
  boolean meetsTarget() {
    return goal.higherIsBetter() ? median >= goal.target() : median <= goal.target();
  }

  /// `value` with three significant digits.
  static String number(double value) {
    if (value >= 100) {
      return String.format(Locale.ROOT, "%.0f", value);
    }
    return String.format(Locale.ROOT, value >= 10 ? "%.1f" : value >= 1 ? "%.2f" : "%.3f", value);
  }

  static double percentile(double[] sorted, double fraction) {
    return sorted[(int) Math.round(fraction * (sorted.length - 1))];
  }
}
