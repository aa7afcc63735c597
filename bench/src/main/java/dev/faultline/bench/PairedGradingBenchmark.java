package dev.faultline.bench;

import dev.faultline.content.Exercise;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `paired`: the cost of grading each exercise's reference, as a ratio to another build. The two
/// builds take turns, so a change in the machine's speed affects both. Each is run through its
/// launcher's `grade` command, whose arguments and JSON are the same in all versions.
final class PairedGradingBenchmark {
  /// Where Linux reports the processor time of the child processes that have ended.
  static final Path PROCESS_STATUS = Path.of("/proc/self/stat");

  /// The position of `cutime` after the command name in that file; `cstime` follows it.
  private static final int CHILDREN_TIME_FIELD = 13;

  private static final int ROUNDS = 3;
  private static final BenchmarkMeasurement.Goal FIRST_VERDICT =
      new BenchmarkMeasurement.Goal(1.1, 1, false);
  private static final BenchmarkMeasurement.Goal WHOLE_PASS =
      new BenchmarkMeasurement.Goal(0.5, 0.4, false);

  private final Path current;
  private final Path baseline;

  /// @param verdictMillis compiling and running until the first verdict
  /// @param processorTicks of the whole command with all its processes
  private record Cost(long verdictMillis, long processorTicks) {}

  /// @param current the folder of this build's launcher
  /// @param baseline the folder of the other build's launcher
  PairedGradingBenchmark(Path current, Path baseline) {
    this.current = current;
    this.baseline = baseline;
  }

  /// Two ratios for each exercise, which both builds must have.
  List<BenchmarkMeasurement> run(List<Exercise> exercises)
      throws IOException, InterruptedException {
    List<BenchmarkMeasurement> figures = new ArrayList<>();
    Path source = Files.createTempFile("Reference", ".java");
    try {
      for (Exercise exercise : exercises) {
        Files.writeString(source, exercise.reference().text());
        figures.addAll(compare(exercise.id(), source));
      }
    } finally {
      Files.delete(source);
    }
    return figures;
  }

  /// Round 0 does not count: in it, a launcher may build, or create its caches.
  private List<BenchmarkMeasurement> compare(String id, Path source)
      throws IOException, InterruptedException {
    double[] first = new double[ROUNDS];
    double[] whole = new double[ROUNDS];
    for (int round = 0; round <= ROUNDS; round++) {
      boolean baselineStarts = round % 2 == 0;
      Cost earlier = grade(baselineStarts ? baseline : current, id, source, round);
      Cost later = grade(baselineStarts ? current : baseline, id, source, round);
      Cost before = baselineStarts ? earlier : later;
      Cost now = baselineStarts ? later : earlier;
      if (round > 0) {
        first[round - 1] = (double) now.verdictMillis() / before.verdictMillis();
        whole[round - 1] = (double) now.processorTicks() / before.processorTicks();
      }
    }
    return List.of(
        BenchmarkMeasurement.of("paired " + id + ", first verdict", "ratio", first, FIRST_VERDICT),
        BenchmarkMeasurement.of("paired " + id + ", processor time", "ratio", whole, WHOLE_PASS));
  }

  private static Cost grade(Path build, String id, Path source, int round)
      throws IOException, InterruptedException {
    String launcher = build.resolve("faultline").toAbsolutePath().toString();
    String secret = "%064x".formatted(round + 1);
    ProcessBuilder command =
        new ProcessBuilder(launcher, "grade", id, source.toString(), "--json", "--secret", secret)
            .directory(build.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    long ticksBefore = childrenTicks();
    Process process = command.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IllegalStateException(
          "'%s' did not pass the reference of %s; choose exercises that both builds have, with --only: %s"
              .formatted(launcher, id, output));
    }
    JsonNode millis = JsonMapper.shared().readTree(output).path("millis");
    return new Cost(
        millis.path("compile").asLong() + millis.path("run").asLong(),
        childrenTicks() - ticksBefore);
  }

  private static long childrenTicks() throws IOException {
    String status = Files.readString(PROCESS_STATUS);
    String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
    return Long.parseLong(fields[CHILDREN_TIME_FIELD])
        + Long.parseLong(fields[CHILDREN_TIME_FIELD + 1]);
  }
}
