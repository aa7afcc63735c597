package dev.faultline.bench;

import dev.faultline.content.model.Exercise;
import dev.faultline.content.validation.ExerciseValidationReport;
import dev.faultline.content.validation.ExerciseValidator;
import dev.faultline.grader.Judge;
import dev.faultline.grader.JudgeOptions;
import java.util.List;

/// `check`: the time to validate one exercise, which grades each of its strategies twice under the
/// fixed secrets.
final class ExerciseValidationBenchmark {

  private static final int SECRETS = 20;
  private static final int ROUNDS = 3;

  private final Exercise exercise;

  ExerciseValidationBenchmark(Exercise exercise) {
    this.exercise = exercise;
  }

  /// Seconds. In the first round caches may have to be made, as at an author's first check.
  BenchmarkMeasurement run() throws InterruptedException {
    double[] samples = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      long before = System.nanoTime();
      try (Judge judge = Judge.start(JudgeOptions.defaults())) {
        ExerciseValidator.train(judge, List.of(exercise));
        ExerciseValidationReport report =
            new ExerciseValidator().check(exercise, judge, ExerciseValidator.fixedSecrets(SECRETS));
        if (!report.ok()) {
          throw new IllegalStateException(exercise.id() + " fails its validation");
        }
      }
      samples[round] = (System.nanoTime() - before) / 1e9;
    }
    return BenchmarkMeasurement.of("check", "s", samples, BenchmarkMeasurement.Goal.NONE);
  }
}
