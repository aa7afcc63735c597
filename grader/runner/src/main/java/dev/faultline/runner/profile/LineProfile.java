package dev.faultline.runner.profile;

import dev.faultline.runner.profile.SourceLocations.Line;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.metering.CodeProbes;
import dev.faultline.sim.metering.Meter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/// Counts the steps, allocations and executions of each source line. What is spent between two line
/// probes counts for the first.
final class LineProfile {

  /// A line with a smaller share explains nothing.
  private static final int MIN_PERCENT = 5;

  /// A line that one callback executes this often is in a loop or a recursion.
  private static final int MIN_REPEATS = 16;

  /// Limits the stack walks for a line that loops in every callback.
  private static final int MAX_STACK_SAMPLES = 8;

  /// In a shorter callback, a loop matters only if its lines are expensive.
  private static final int LONG_CALLBACK_VISITS = 1_000;

  private static final int MAX_LISTED = 4;

  private final SourceLocations locations;
  private final Counters[] byProbe = new Counters[CodeProbes.MAX_LINES];
  private final Counters total = new Counters();
  private final Counters beforeCallback = new Counters();
  private Counters current = new Counters();

  private static final class Counters {
    long steps;
    long bytes;
    long visits;
    long visitsInCallback;

    /// The visits of all lines up to the latest of this one.
    long lastVisit;

    int stackDepth;
    int stackSamples;
  }

  LineProfile(SourceLocations locations) {
    this.locations = locations;
    Arrays.setAll(byProbe, _ -> new Counters());
  }

  void onCallback() {
    charge();
    beforeCallback.steps = total.steps;
    beforeCallback.bytes = total.bytes;
    beforeCallback.visits = total.visits;
  }

  void onLine(int probe) {
    charge();
    current = byProbe[probe];
    current.visits++;
    current.visitsInCallback =
        current.lastVisit > beforeCallback.visits ? current.visitsInCallback + 1 : 1;
    current.lastVisit = ++total.visits;
    if (current.visitsInCallback == MIN_REPEATS && current.stackSamples++ < MAX_STACK_SAMPLES) {
      current.stackDepth = locations.stack().size();
    }
  }

  /// Adds what was spent since the previous call to the current line.
  void charge() {
    if (!Meter.isChargingAccount()) {
      // The counts are negative while metering is suspended.
      long steps = Math.max(total.steps, Meter.used());
      long bytes = Math.max(total.bytes, Meter.allocated());
      current.steps += steps - total.steps;
      current.bytes += bytes - total.bytes;
      total.steps = steps;
      total.bytes = bytes;
    }
  }

  long steps() {
    return total.steps;
  }

  /// Whether the last callback alone spent a quarter of the run's memory, or else of its steps.
  boolean isSpentByLastCallback(boolean isMemory) {
    ToLongFunction<Counters> cost = cost(isMemory);
    return cost.applyAsLong(beforeCallback) < cost.applyAsLong(total) / 4 * 3;
  }

  /// The outermost loop that the last callback was still in.
  Optional<Sentence> loop(String callback) {
    Map<Line, Counters> lines = repeatedLines();
    long steps = lines.values().stream().mapToLong(it -> it.steps).sum();
    if (total.visits - beforeCallback.visits < LONG_CALLBACK_VISITS && steps < total.steps / 5) {
      return Optional.empty();
    }
    int outermost = lines.values().stream().mapToInt(it -> it.stackDepth).min().orElse(0);
    lines.values().removeIf(it -> it.stackDepth > outermost);
    return describe("usage.loop", callback, lines);
  }

  Optional<Sentence> recursion(String callback) {
    return describe("usage.recursion", callback, repeatedLines());
  }

  /// The line that allocated the most memory, or else used the most steps.
  Optional<Sentence> hotspot(boolean isMemory) {
    ToLongFunction<Counters> cost = cost(isMemory);
    Map<Line, Double> percents = new TreeMap<>(Line.ORDER);
    Map<Line, Long> visits = new HashMap<>();
    locations
        .byProbe()
        .forEach((probe, line) -> {
          percents.merge(
              line,
              100.0 * cost.applyAsLong(byProbe[probe]) / cost.applyAsLong(total),
              Double::sum);
          visits.merge(line, byProbe[probe].visits, Math::max);
        });
    return percents.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .filter(it -> it.getValue() >= MIN_PERCENT)
        .map(it ->
            RunProfile.note(
                isMemory ? "usage.memory" : "usage.steps",
                it.getKey(),
                Math.round(it.getValue()),
                visits.getOrDefault(it.getKey(), 0L)));
  }

  private static ToLongFunction<Counters> cost(boolean isMemory) {
    return it -> isMemory ? it.bytes : it.steps;
  }

  /// The lines that the last callback repeated, and still executed in its second half.
  private Map<Line, Counters> repeatedLines() {
    Map<Line, Counters> lines = new TreeMap<>(Line.ORDER);
    locations
        .byProbe()
        .forEach((probe, line) -> {
          Counters counters = byProbe[probe];
          if (counters.visitsInCallback >= MIN_REPEATS
              && counters.lastVisit > (beforeCallback.visits + total.visits) / 2) {
            lines.merge(
                line, counters, (one, other) -> one.stackDepth <= other.stackDepth ? one : other);
          }
        });
    return lines;
  }

  private static Optional<Sentence> describe(
      String key, String callback, Map<Line, Counters> lines) {
    String listed =
        lines.keySet().stream()
            .limit(MAX_LISTED)
            .map(Line::toString)
            .collect(Collectors.joining(", "));
    return lines.values().stream()
        .limit(MAX_LISTED)
        .map(it -> it.visitsInCallback)
        .min(Long::compare)
        .map(it -> RunProfile.note(key, callback, listed, it));
  }
}
