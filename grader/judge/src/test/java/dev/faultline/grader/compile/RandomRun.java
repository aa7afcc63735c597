package dev.faultline.grader.compile;

import dev.faultline.runner.CompiledClassFile;
import dev.faultline.sim.metering.Meter;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// The result of a random program, and its cost in steps.
record RandomRun(String output, long steps) {

  private static final long BUDGET = 500_000_000;

  /// Verified and metered.
  static RandomRun metered(String source) {
    List<CompiledClassFile> classes = Compiled.metered(source);
    Meter.begin(BUDGET);
    String result = String.valueOf(Compiled.load(classes).get());
    return new RandomRun(result, Meter.used());
  }

  /// The result without metering.
  static String plain(String source) {
    List<CompiledClassFile> classes = Compiled.plain("Sample", Supplier.class, source);
    return String.valueOf(Compiled.load(classes).get());
  }

  /// One line with the result and cost for each seed.
  static String lines(int seeds) {
    return LongStream.range(0, seeds)
        .mapToObj(seed -> seed + " " + metered(RandomProgram.of(Choices.ofSeed(seed))))
        .map(line -> line.replace('\n', ' '))
        .collect(Collectors.joining("\n"));
  }

  /// Prints the lines for the number of seeds given as the argument.
  public static void main(String[] arguments) {
    System.out.print(lines(Integer.parseInt(arguments[0])));
  }
}
