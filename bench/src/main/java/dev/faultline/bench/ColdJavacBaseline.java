package dev.faultline.bench;

import dev.faultline.content.model.Exercise;
import dev.faultline.engine.BuiltInEngines;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.process.ChildProcessClassPath;
import dev.faultline.sim.Engines;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/// The baseline of a typical online judge: a cold `javac` and `java` per submission, with the same
/// workload but no verifier, metering, digest comparison or jail.
///
/// The time for both commands, each in a fresh JVM, is a *cold pair*. Several benchmarks use it as
/// their unit, so that their results compare across machines.
final class ColdJavacBaseline implements AutoCloseable {

  private static final int PAIRS = 3;

  private final ExerciseSpec spec;
  private final Path folder;
  private final String classPath;

  /// Prepares to compile the reference solution of `exercise`, and to run its visible scenarios.
  ColdJavacBaseline(Exercise exercise) throws IOException {
    spec = exercise.spec();
    folder = Files.createTempDirectory("faultline-bench");
    classPath =
        ChildProcessClassPath.of(Engines.class, BuiltInEngines.class, ColdBaselineMain.class)
            .toString();
    Files.writeString(folder.resolve(spec.className() + ".java"), exercise.reference().text());
  }

  /// Measures the cold pair that `benchmark` uses as its unit.
  static BenchmarkMeasurement pair(String benchmark, Exercise exercise)
      throws IOException, InterruptedException {
    double[] pairs = new double[PAIRS];
    try (ColdJavacBaseline cold = new ColdJavacBaseline(exercise)) {
      for (int i = 0; i < PAIRS; i++) {
        pairs[i] = cold.millis();
      }
    }
    return BenchmarkMeasurement.of(
        benchmark + ", cold pair", "ms", pairs, BenchmarkMeasurement.Goal.NONE);
  }

  /// The wall-clock time to compile and run once.
  double millis() throws IOException, InterruptedException {
    long before = System.nanoTime();
    Path bin = Path.of(System.getProperty("java.home"), "bin");
    run(
        List.of(
            bin.resolve("javac").toString(),
            "-cp",
            classPath,
            "-d",
            folder.toString(),
            folder.resolve(spec.className() + ".java").toString()));
    run(
        Stream.concat(
                Stream.of(
                    bin.resolve("java").toString(),
                    "-cp",
                    classPath + File.pathSeparator + folder,
                    ColdBaselineMain.class.getName(),
                    spec.engine(),
                    spec.role(),
                    spec.className()),
                spec.families().stream()
                    .filter(it -> !it.isFuzzed() && !it.isModelChecked())
                    .map(it -> it.id() + "=" + it.visibleRuns()))
            .toList());
    return (System.nanoTime() - before) / 1e6;
  }

  /// The wall-clock time to compile and run a one-line program in `folder`.
  static double oneLineSeconds(Path folder) throws IOException, InterruptedException {
    Path source =
        Files.writeString(
            folder.resolve("Hello.java"),
            "class Hello { public static void main(String[] args) {} }");
    Path bin = Path.of(System.getProperty("java.home"), "bin");
    long before = System.nanoTime();
    run(List.of(bin.resolve("javac").toString(), source.toString()));
    run(List.of(bin.resolve("java").toString(), "-cp", folder.toString(), "Hello"));
    return (System.nanoTime() - before) / 1e9;
  }

  @Override
  public void close() throws IOException {
    FileSystemUtils.deleteRecursively(folder);
  }

  static void run(List<String> command) throws IOException, InterruptedException {
    int exit = new ProcessBuilder(command).inheritIO().start().waitFor();
    if (exit != 0) {
      throw new IllegalStateException(command.getFirst() + " ended with " + exit);
    }
  }
}
