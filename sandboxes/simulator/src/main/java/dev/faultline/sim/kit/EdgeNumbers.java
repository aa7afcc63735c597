package dev.faultline.sim.kit;

import dev.faultline.sim.SeededRandom;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Generates the numbers at which Java code tends to break: 0, the first ones for which `==` on an
/// `Integer` fails, and the edges of each integer type and of the integers that a `double` holds.
/// `ValueDictionary` adds the strategy's own constants, but only the fuzzer has one.
public final class EdgeNumbers {
  private static final List<Long> EDGES =
      IntStream.of(0, 7, 8, 15, 16, 31, 32, 53, 63)
          .mapToLong(bits -> 1L << bits)
          .flatMap(power -> LongStream.of(power - 1, power, power + 1, -power, -power - 1))
          .boxed()
          .toList();

  private EdgeNumbers() {}

  /// The edge numbers in `[min, max]` and both ends of that range, in ascending order.
  public static List<Long> within(long min, long max) {
    return LongStream.concat(LongStream.of(min, max), EDGES.stream().mapToLong(it -> it))
        .filter(it -> min <= it && it <= max)
        .distinct()
        .sorted()
        .boxed()
        .toList();
  }

  /// One of the numbers [#within] that range.
  public static long pick(SeededRandom random, long min, long max) {
    return random.pick(within(min, max));
  }
}
