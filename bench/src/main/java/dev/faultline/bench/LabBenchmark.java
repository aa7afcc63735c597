package dev.faultline.bench;

import dev.faultline.content.model.Exercise;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The benchmarks `lab` and `spring-lab`: how long the learners of a simulated class
/// ([LabWorkload]) wait for verdicts and for the editor's requests, on a new server. The unit is a
/// *cold pair*: the time that a fresh `javac` and then `java` take for an exercise. It is measured
/// before and after the class.
final class LabBenchmark {

  /// The class size for which the targets are set. Other sizes are only reported.
  static final int DEFAULT_LEARNERS = 100;

  private static final int PAIRS_PER_SIDE = 3;
  private static final int IDLE_SECONDS = 7;
  private static final BenchmarkMeasurement.Goal NONE = BenchmarkMeasurement.Goal.NONE;

  private final String benchmark;
  private final Path home;
  private final Exercise exercise;
  private final int learners;
  private final double targetPairs;

  /// @param targetPairs the longest that 95 % of the verdicts should take
  LabBenchmark(String benchmark, Path home, Exercise exercise, int learners, double targetPairs) {
    this.benchmark = benchmark;
    this.targetPairs = targetPairs;
    this.home = home;
    this.exercise = exercise;
    this.learners = learners;
  }

  /// @param unit the exercise of the cold pair
  List<BenchmarkMeasurement> run(Exercise unit) throws IOException, InterruptedException {
    double[] pairs = new double[2 * PAIRS_PER_SIDE];
    LabWorkload.Result result;
    try (ColdJavacBaseline baseline = new ColdJavacBaseline(unit)) {
      for (int i = 0; i < PAIRS_PER_SIDE; i++) {
        pairs[i] = baseline.millis();
      }
      try (LaunchedServer server = new LaunchedServer(home)) {
        // An instructor's visit builds the runners' AOT cache, unless an earlier server has.
        server.newLearner().open(exercise.id());
        server.awaitIdle(IDLE_SECONDS);
        result = new LabWorkload(server, exercise).run(learners);
      }
      for (int i = PAIRS_PER_SIDE; i < pairs.length; i++) {
        pairs[i] = baseline.millis();
      }
    }
    BenchmarkMeasurement pair = row("cold pair", "ms", NONE, pairs);
    double[] waits =
        result.waitMillis().stream().mapToDouble(it -> it / pair.median()).sorted().toArray();
    List<BenchmarkMeasurement> verdictRows =
        List.of(
            pair,
            row("wait", "cold pairs", atMost(targetPairs), waits),
            row(
                "95th percentile",
                "cold pairs",
                atMost(targetPairs),
                BenchmarkMeasurement.percentile(waits, 0.95)),
            row("throughput", "verdicts/s", NONE, result.verdictsPerSecond()),
            row("processor time", "s per verdict", NONE, result.secondsPerVerdict()),
            row("peak memory", "MiB", NONE, result.peakMebibytes()));
    return Stream.concat(verdictRows.stream(), typingRows(result.typing(), pair.median()).stream())
        .toList();
  }

  private List<BenchmarkMeasurement> typingRows(TypingWorkload.Result typing, double pairMillis) {
    double[] waits = typing.waitMillis().stream().mapToDouble(it -> it / pairMillis).toArray();
    List<BenchmarkMeasurement> rows = new ArrayList<>();
    int sent = waits.length + typing.droppedCompletions();
    rows.add(row("completions sent", "requests", NONE, sent));
    rows.add(
        row("completions dropped", "%", atMost(10), 100.0 * typing.droppedCompletions() / sent));
    if (waits.length > 0) {
      rows.add(row("completion wait", "cold pairs", NONE, waits));
    }
    rows.add(row("diagnostics sent", "requests", NONE, typing.diagnoses()));
    rows.add(
        row(
            "diagnostics dropped",
            "%",
            atMost(30),
            100.0 * typing.droppedDiagnoses() / typing.diagnoses()));
    return rows;
  }

  private BenchmarkMeasurement.Goal atMost(double limit) {
    return learners == DEFAULT_LEARNERS ? new BenchmarkMeasurement.Goal(limit, false) : NONE;
  }

  private BenchmarkMeasurement row(
      String name, String unit, BenchmarkMeasurement.Goal goal, double... samples) {
    return BenchmarkMeasurement.of(benchmark + " " + learners + ", " + name, unit, samples, goal);
  }
}
