package dev.faultline.bench;

import dev.faultline.content.Exercise;
import dev.faultline.content.WrongStrategy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// `exercises`: from click to verdict over HTTP, for the reference of each exercise: all its runs,
/// whose number no other strategy exceeds. In each round a new learner hands it in five times, of
/// which the first and the fifth count. And how soon that one hears that a wrong strategy fails,
/// and has its verdict with the failing run.
///
/// A round goes through all exercises. Were the rounds of one made in a row, its median would tell
/// how fast the machine was in those seconds.
final class ExerciseGradingBenchmark {

  private static final int ROUNDS = 5;
  private static final int NTH = 5;

  /// Real time that the runners started ahead are given to become ready between two rounds.
  private static final long SETTLE_MILLIS = 2_000;

  /// Real time between two submissions of the same learner, much shorter than anybody needs.
  private static final long THINK_MILLIS = 300;

  /// A server turns its runners to another exercise every five seconds at most. After shorter
  /// visits it would fall behind, and do so in the middle of later ones.
  private static final Duration SHORTEST_VISIT = Duration.ofMillis(5_200);

  private static final BenchmarkMeasurement.Goal FIRST_RED =
      new BenchmarkMeasurement.Goal(150, 60, false);
  private static final BenchmarkMeasurement.Goal SUBMIT =
      new BenchmarkMeasurement.Goal(600, 300, false);
  private static final BenchmarkMeasurement.Goal RUN =
      new BenchmarkMeasurement.Goal(200, 100, false);

  private final Path content;
  private final List<Exercise> exercises;

  /// @param home the folder of the launcher
  ExerciseGradingBenchmark(Path home, List<Exercise> exercises) {
    this.content = home.resolve("content");
    this.exercises = exercises;
  }

  /// Milliseconds for each exercise. Extended checks continue in the background after a *Submit*.
  ///
  /// @param modes `run`, `submit`, or both in that order
  List<BenchmarkMeasurement> run(List<String> modes) throws IOException, InterruptedException {
    List<BenchmarkMeasurement> figures = new ArrayList<>();
    try (InProcessServer site = InProcessServer.start(content)) {
      site.settle();
      for (String mode : modes) {
        List<Waits> all = exercises.stream().map(exercise -> new Waits(exercise, mode)).toList();
        for (int round = 0; round < ROUNDS; round++) {
          for (Waits waits : all) {
            waits.visit(new SimulatedLearner(site.address()), round);
          }
        }
        all.forEach(waits -> figures.addAll(waits.figures()));
      }
    }
    return figures;
  }

  /// What learners have waited at one button of one exercise.
  private static final class Waits {
    private final Exercise exercise;
    private final String mode;
    private final boolean isWhole;
    private final Iterator<WrongStrategy> untried;
    private final double[] first = new double[ROUNDS];
    private final double[] fifth = new double[ROUNDS];
    private final List<SimulatedLearner.Heard> failures = new ArrayList<>();

    Waits(Exercise exercise, String mode) {
      this.exercise = exercise;
      this.mode = mode;
      isWhole = mode.equals("submit");
      untried = exercise.wrong().iterator();
    }

    void visit(SimulatedLearner learner, int round) throws IOException, InterruptedException {
      long end = System.nanoTime() + SHORTEST_VISIT.toNanos();
      learner.open(exercise.id());
      Thread.sleep(SETTLE_MILLIS);
      first[round] = learner.pass(exercise, mode);
      for (int attempt = 2; attempt <= NTH; attempt++) {
        Thread.sleep(THINK_MILLIS);
        fifth[round] = learner.pass(exercise, mode);
      }
      if (!isWhole) {
        fail(learner);
      }
      TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
    }

    /// With the next of the exercise's wrong strategies that *Run* finds out.
    private void fail(SimulatedLearner learner) throws IOException, InterruptedException {
      while (untried.hasNext()) {
        Thread.sleep(THINK_MILLIS);
        SimulatedLearner.Heard heard =
            learner.handIn(exercise.id(), untried.next().source().text(), mode);
        if (heard.redMillis().isPresent()) {
          failures.add(heard);
          return;
        }
      }
    }

    List<BenchmarkMeasurement> figures() {
      String name = mode + " " + exercise.id();
      List<BenchmarkMeasurement> figures = new ArrayList<>();
      figures.add(BenchmarkMeasurement.of(name, "ms", first, isWhole ? SUBMIT : RUN));
      figures.add(BenchmarkMeasurement.of(name + ", fifth", "ms", fifth, isWhole ? SUBMIT : RUN));
      if (!isWhole) {
        double[] red = failures.stream().mapToDouble(it -> it.redMillis().orElseThrow()).toArray();
        double[] whole = failures.stream().mapToDouble(SimulatedLearner.Heard::millis).toArray();
        figures.add(BenchmarkMeasurement.of(name + ", first red", "ms", red, FIRST_RED));
        figures.add(BenchmarkMeasurement.of(name + ", failed", "ms", whole, RUN));
      }
      return figures;
    }
  }
}
