package dev.faultline.bench;

import dev.faultline.content.Exercise;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `paired`: the cost of grading each exercise's reference, as a ratio to another build. The two
/// builds take turns, so a change in the machine's speed affects both. Each is run through its
/// launcher's `grade` and `grade-all`, whose arguments and JSON are the same in all versions.
final class PairedGradingBenchmark {
  /// Where Linux reports the processor time of the child processes that have ended.
  static final Path PROCESS_STATUS = Path.of("/proc/self/stat");

  /// The position of `cutime` after the command name in that file; `cstime` follows it.
  private static final int CHILDREN_TIME_FIELD = 13;

  private static final int ROUNDS = 3;
  private static final int PASSES = 3;
  private static final BenchmarkMeasurement.Goal FIRST_VERDICT =
      new BenchmarkMeasurement.Goal(1.1, 1, false);
  private static final BenchmarkMeasurement.Goal WHOLE_PASS =
      new BenchmarkMeasurement.Goal(0.5, 0.4, false);

  private final Path current;
  private final Path baseline;

  /// @param verdictMillis compiling and running until the first verdict
  /// @param passTicks the processor time of [#PASSES] passes with their extended checks
  private record Cost(long verdictMillis, long passTicks) {}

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
    Path folder = Files.createTempDirectory("paired");
    try {
      for (Exercise exercise : exercises) {
        writeCopies(folder.resolve("one"), exercise, 1);
        writeCopies(folder.resolve("many"), exercise, 1 + PASSES);
        figures.addAll(compare(exercise.id(), folder));
      }
    } finally {
      FileSystemUtils.deleteRecursively(folder);
    }
    return figures;
  }

  /// The copies differ in a comment, so that none is graded from a cache.
  private static void writeCopies(Path folder, Exercise exercise, int count) throws IOException {
    Files.createDirectories(folder);
    for (int i = 0; i < count; i++) {
      Files.writeString(
          folder.resolve("Copy" + i + ".java"), exercise.reference().text() + "// " + i);
    }
  }

  private List<BenchmarkMeasurement> compare(String id, Path folder)
      throws IOException, InterruptedException {
    // On its first call, a launcher may build, or create its caches.
    firstVerdictMillis(baseline, id, folder, 0);
    firstVerdictMillis(current, id, folder, 0);
    double[] first = new double[ROUNDS];
    double[] whole = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      boolean baselineStarts = round % 2 == 0;
      Cost earlier = measure(baselineStarts ? baseline : current, id, folder, round);
      Cost later = measure(baselineStarts ? current : baseline, id, folder, round);
      Cost before = baselineStarts ? earlier : later;
      Cost now = baselineStarts ? later : earlier;
      first[round] = (double) now.verdictMillis() / before.verdictMillis();
      whole[round] = (double) now.passTicks() / before.passTicks();
    }
    return List.of(
        BenchmarkMeasurement.of("paired " + id + ", first verdict", "ratio", first, FIRST_VERDICT),
        BenchmarkMeasurement.of("paired " + id + ", processor time", "ratio", whole, WHOLE_PASS));
  }

  /// A command's start-up costs as much as a pass, and differs between builds. The difference
  /// between two batches leaves it out.
  private static Cost measure(Path build, String id, Path folder, int round)
      throws IOException, InterruptedException {
    return new Cost(
        firstVerdictMillis(build, id, folder, round),
        batchTicks(build, id, folder.resolve("many"), round)
            - batchTicks(build, id, folder.resolve("one"), round));
  }

  private static long firstVerdictMillis(Path build, String id, Path folder, int round)
      throws IOException, InterruptedException {
    String source = folder.resolve("one/Copy0.java").toString();
    String verdict = launch(build, round, "grade", id, source, "--json");
    JsonNode millis = JsonMapper.shared().readTree(verdict).path("millis");
    return millis.path("compile").asLong() + millis.path("run").asLong();
  }

  private static long batchTicks(Path build, String id, Path batch, int round)
      throws IOException, InterruptedException {
    long before = childrenTicks();
    launch(build, round, "grade-all", id, batch.toString(), "--csv", batch + ".csv");
    long ticks = childrenTicks() - before;
    Files.delete(Path.of(batch + ".csv"));
    return ticks;
  }

  /// Runs a command of `build` under the secret of `round`, and returns its output.
  private static String launch(Path build, int round, String... arguments)
      throws IOException, InterruptedException {
    ProcessBuilder command =
        new ProcessBuilder(build.resolve("faultline").toAbsolutePath().toString())
            .directory(build.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    command.command().addAll(List.of(arguments));
    command.command().addAll(List.of("--secret", "%064x".formatted(round + 1)));
    Process process = command.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IllegalStateException(
          "%s failed; choose exercises that both builds have, with --only: %s"
              .formatted(command.command(), output));
    }
    return output;
  }

  private static long childrenTicks() throws IOException {
    String status = Files.readString(PROCESS_STATUS);
    String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
    return Long.parseLong(fields[CHILDREN_TIME_FIELD])
        + Long.parseLong(fields[CHILDREN_TIME_FIELD + 1]);
  }
}
