package dev.faultline.sim;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// A measured value of a run, and the limit that a budget sets for it.
///
/// @param property the id of the budget
/// @param nodeKind the kind of node that was measured; empty for all
/// @param value in the metric's smallest unit, as is `limit`
public record Measurement(String property, Metric metric, String nodeKind, long value, long limit) {
  /// What is measured. Stored verdicts contain these names.
  public enum Metric implements Named {
    /// In microseconds.
    MEDIAN_LATENCY(3, "ms"),
    /// In microseconds.
    WORST_LATENCY(3, "ms"),
    /// In hundredths.
    MESSAGES_PER_OPERATION(2, "messages"),
    DISK_BYTES(0, "bytes"),
    /// Replaces the other metrics of a run that left operations unfinished. Its limit is 0.
    UNFINISHED_OPERATIONS(0, "operations"),
    DISK_WRITES(0, "writes"),
    MESSAGE_BYTES(0, "bytes"),
    QUEUED_BYTES(0, "bytes"),
    WRITTEN_BYTES_PER_CALLBACK(0, "bytes"),
    SENT_BYTES_PER_OPERATION(0, "bytes"),
    WRITTEN_BYTES_PER_OPERATION(0, "bytes"),
    /// In hundredths.
    SYNCS_PER_OPERATION(2, "syncs");

    private final int decimals;
    private final String unit;

    Metric(int decimals, String unit) {
      this.decimals = decimals;
      this.unit = unit;
    }

    @Override
    public String id() {
      return Named.idOf(name());
    }

    /// The unit that readers see.
    public String unit() {
      return unit;
    }

    /// A value or limit, converted to [#unit].
    public BigDecimal inUnit(long amount) {
      return BigDecimal.valueOf(amount, decimals);
    }

    /// The same as text, such as `1,200.5`.
    public String format(long amount) {
      BigDecimal number = inUnit(amount).stripTrailingZeros();
      return String.format(Locale.ROOT, "%,." + Math.max(0, number.scale()) + "f", number);
    }
  }

  /// Whether the value is above the limit.
  public boolean exceedsLimit() {
    return value > limit;
  }

  /// The highest value for each limit, in the order of first appearance.
  public static List<Measurement> highest(List<Measurement> first, List<Measurement> second) {
    if (second.isEmpty()) {
      return first;
    }
    Map<String, Measurement> highest = new LinkedHashMap<>();
    Stream.concat(first.stream(), second.stream())
        .forEach(it ->
            highest.merge(
                it.property + " " + it.metric + " " + it.nodeKind + " " + it.limit,
                it,
                (a, b) -> a.value >= b.value ? a : b));
    return List.copyOf(highest.values());
  }
}
