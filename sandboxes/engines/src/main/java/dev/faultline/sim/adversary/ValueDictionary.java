package dev.faultline.sim.adversary;

import dev.faultline.sim.SeededRandom;
import java.util.List;
import java.util.TreeSet;

/// A fuzzing dictionary, as in AFL and libFuzzer: the integer constants of the code under test, and
/// the edges of the integer types.
public final class ValueDictionary {
  /// For code whose constants are unknown.
  public static final ValueDictionary EDGES_ONLY = new ValueDictionary(List.of(), false);

  private static final List<Long> EDGES =
      List.of(0L, 1L << 5, 1L << 6, 1L << 7, 1L << 8, 1L << 15, 1L << 16, 1L << 31, 1L << 32);

  private final List<Long> constants;
  private final boolean isOfMeteredCode;

  /// @param constants in any order, with or without duplicates
  public ValueDictionary(List<Long> constants) {
    this(constants, true);
  }

  private ValueDictionary(List<Long> constants, boolean isOfMeteredCode) {
    this.constants = List.copyOf(new TreeSet<>(constants));
    this.isOfMeteredCode = isOfMeteredCode;
  }

  /// Whether the code was instrumented, so that an endless loop ends with the step budget. In a
  /// downloaded project it was not.
  public boolean isOfMeteredCode() {
    return isOfMeteredCode;
  }

  /// The code's constants in ascending order.
  List<Long> constants() {
    return constants;
  }

  /// A value in `[min, max]`: a constant, an edge, a neighbour of one, or an end of the range.
  public long pick(SeededRandom random, long min, long max) {
    long base = random.pick(constants.isEmpty() || random.nextBoolean() ? EDGES : constants);
    long neighbour = base + (random.nextBoolean() ? 0 : random.between(-1, 1));
    long value = min < 0 && random.oneIn(3) ? -neighbour : neighbour;
    if (min <= value && value <= max) {
      return value;
    }
    return random.nextBoolean() ? min : max;
  }
}
