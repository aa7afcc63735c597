package dev.faultline.content.validation;

import dev.faultline.content.model.Exercise;
import dev.faultline.grader.GradingProgressListener;
import dev.faultline.grader.GradingSecret;
import dev.faultline.grader.Judge;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/// Grades the strategies of [StrategyArchives], one exercise per processor at a time.
///
/// An exercise's strategies are graded as the successive submissions of one learner, so only the
/// first of them starts a new runner.
public final class ArchiveGrader {

  /// The secret under which the documented catch rates are measured.
  public static final GradingSecret SECRET = GradingSecret.ofHex("0".repeat(63) + "1");

  /// The last step of the grading.
  public enum Until {
    FIRST_VERDICT,
    EXTENDED_CHECK
  }

  /// How the grading of a strategy ended.
  public enum Outcome {
    FAILS_FIRST_VERDICT,
    FAILS_EXTENDED_CHECK,
    PASSES,
    /// The strategy was rejected, or the grader could not decide.
    NO_VERDICT
  }

  /// The result of one strategy.
  ///
  /// @param exercise the exercise's id
  /// @param strategy the file's name
  /// @param explanation the reason that the last verdict gives
  public record Result(String exercise, String strategy, Outcome outcome, String explanation) {

    public boolean isCaught() {
      return outcome == Outcome.FAILS_FIRST_VERDICT || outcome == Outcome.FAILS_EXTENDED_CHECK;
    }

    @Override
    public String toString() {
      return String.join(" ", exercise, strategy, outcome.name(), explanation);
    }
  }

  private final Judge judge;
  private final Until until;
  private final Consumer<Result> progress;

  /// @param judge is set not to pause extended checks, since some verdict is always pending
  /// @param progress gets each result immediately, on any thread
  public ArchiveGrader(Judge judge, Until until, Consumer<Result> progress) {
    this.judge = judge;
    this.until = until;
    this.progress = progress;
    judge.setExtendedChecksUrgent(true);
  }

  /// Grades the strategies that `archives` has for `exercises`, and returns the results in order.
  public List<Result> grade(StrategyArchives archives, List<Exercise> exercises)
      throws InterruptedException {
    int threads = Runtime.getRuntime().availableProcessors();
    try (ExecutorService executor = Executors.newFixedThreadPool(threads)) {
      List<Future<List<Result>>> pending =
          exercises.stream()
              .map(it -> executor.submit(() -> gradeAsOneLearner(it, archives.strategiesOf(it))))
              .toList();
      try {
        List<Result> results = new ArrayList<>();
        for (Future<List<Result>> next : pending) {
          results.addAll(next.get());
        }
        return results;
      } finally {
        executor.shutdownNow();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException("the strategies of " + archives + " could not be graded", e);
    }
  }

  private List<Result> gradeAsOneLearner(Exercise exercise, List<SourceFile> strategies) {
    UUID learner = UUID.randomUUID();
    List<Result> results = new ArrayList<>();
    for (SourceFile strategy : strategies) {
      Result result = gradeOne(exercise, strategy, learner);
      progress.accept(result);
      results.add(result);
    }
    judge.releaseRunners(learner);
    return results;
  }

  private Result gradeOne(Exercise exercise, SourceFile strategy, UUID learner) {
    Submission submission =
        new Submission(exercise.spec(), List.of(strategy), Submission.Mode.SUBMIT);
    Verdict first = judge.grade(submission, SECRET, learner, GradingProgressListener.NONE);
    boolean isExtended = until == Until.EXTENDED_CHECK && first.verdict() == Verdict.Kind.PASSED;
    Optional<Verdict> last =
        isExtended ? judge.extendedCheck(submission, SECRET, first) : Optional.of(first);
    Outcome outcome =
        switch (last.map(Verdict::verdict).orElse(Verdict.Kind.INCONCLUSIVE)) {
          case PASSED -> Outcome.PASSES;
          case FAILED -> isExtended ? Outcome.FAILS_EXTENDED_CHECK : Outcome.FAILS_FIRST_VERDICT;
          case REJECTED, INCONCLUSIVE -> Outcome.NO_VERDICT;
        };
    String explanation =
        last.map(it -> it.reason() + " " + it.says()).orElse("the extended check did not finish");
    return new Result(exercise.id(), strategy.name(), outcome, explanation);
  }
}
