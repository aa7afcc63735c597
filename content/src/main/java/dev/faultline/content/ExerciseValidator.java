package dev.faultline.content;

import dev.faultline.grader.GradingSecret;
import dev.faultline.grader.Judge;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/// Validates an exercise before learners see it: correct strategies pass and wrong ones fail on
/// their named property, under every secret, with the same result twice, and within half of the
/// step budget.
public final class ExerciseValidator {

  private final int strategiesAtOnce;
  private final boolean runsExtendedCheck;
  private final int thoroughSecrets;

  /// Judges as many strategies at once as there are processors.
  public ExerciseValidator() {
    this(Runtime.getRuntime().availableProcessors());
  }

  /// Judges so many strategies at once.
  public ExerciseValidator(int strategiesAtOnce) {
    this(strategiesAtOnce, /* runsExtendedCheck= */ false, Integer.MAX_VALUE);
  }

  private ExerciseValidator(int strategiesAtOnce, boolean runsExtendedCheck, int thoroughSecrets) {
    this.strategiesAtOnce = strategiesAtOnce;
    this.runsExtendedCheck = runsExtendedCheck;
    this.thoroughSecrets = thoroughSecrets;
  }

  /// The same, but that it also looks again at what passes, under the first secret.
  public ExerciseValidator lookingAgain() {
    return new ExerciseValidator(strategiesAtOnce, /* runsExtendedCheck= */ true, thoroughSecrets);
  }

  /// The same, but that under the secrets after the first `count` it only counts errors: each
  /// strategy is judged once, and not much further than to the family that catches it.
  public ExerciseValidator quickAfter(int count) {
    return new ExerciseValidator(strategiesAtOnce, runsExtendedCheck, count);
  }

  /// Has processes of `judge` start faster, before it is asked to check `exercises`.
  public static void train(Judge judge, List<Exercise> exercises) {
    exercises.stream()
        .findFirst()
        .ifPresent(it -> judge.train(it.spec(), List.of(it.starterFile())));
  }

  /// Checks `exercise` under each of `secrets`: every strategy is judged twice, first in a runner
  /// that is kept for this check, then in a fresh one with the secrets in reverse order.
  public ExerciseValidationReport check(Exercise exercise, Judge judge, List<GradingSecret> secrets)
      throws InterruptedException {
    List<SourceFile> strategies = exercise.strategies();
    UUID author = UUID.randomUUID();
    List<List<SingleSecretValidation.Judgements>> judged = new ArrayList<>();
    List<ExerciseValidationReport.Row> solutionFailures;
    try (ExecutorService judges =
        Executors.newFixedThreadPool(
            strategiesAtOnce, Thread.ofPlatform().name("gate").factory())) {
      List<Callable<List<SingleSecretValidation.Judgements>>> tasks =
          strategies.stream()
              .map(strategy -> task(exercise, strategy, judge, secrets, author))
              .toList();
      for (Future<List<SingleSecretValidation.Judgements>> task : judges.invokeAll(tasks)) {
        judged.add(task.get());
      }
      solutionFailures = failingSolutions(exercise, judge, secrets, author);
    } catch (ExecutionException e) {
      throw new IllegalStateException(exercise.id() + " could not be judged", e.getCause());
    } finally {
      judge.dismiss(author);
    }
    List<ExerciseValidationReport.Row> rows = new ArrayList<>();
    for (int i = 0; i < secrets.size(); i++) {
      int secret = i;
      rows.addAll(
          new SingleSecretValidation(
                  exercise, source -> judged.get(strategies.indexOf(source)).get(secret))
              .rows());
    }
    rows.addAll(solutionFailures);
    return new ExerciseValidationReport(exercise.id(), exercise.spec().version(), rows);
  }

  /// A row for each secret under which a worked solution fails its stages. A passing solution gets
  /// no row: it is incomplete, so it says nothing about the exercise's error rates.
  private List<ExerciseValidationReport.Row> failingSolutions(
      Exercise exercise, Judge judge, List<GradingSecret> all, UUID author) {
    List<GradingSecret> secrets = all.subList(0, Math.min(thoroughSecrets, all.size()));
    List<ExerciseValidationReport.Row> rows = new ArrayList<>();
    exercise
        .solutions()
        .forEach((solution, part) -> {
          Submission submission = new Submission(part, List.of(solution), Submission.Mode.SUBMIT);
          for (Verdict verdict : judge.judgeUnder(secrets, submission, author)) {
            if (verdict.verdict() != Verdict.Kind.PASSED) {
              rows.add(SingleSecretValidation.failedSolution(solution, verdict));
            }
          }
        });
    return rows;
  }

  private Callable<List<SingleSecretValidation.Judgements>> task(
      Exercise exercise, SourceFile strategy, Judge judge, List<GradingSecret> all, UUID author) {
    Submission submission =
        new Submission(exercise.spec(), List.of(strategy), Submission.Mode.SUBMIT);
    List<GradingSecret> secrets = all.subList(0, Math.min(thoroughSecrets, all.size()));
    List<GradingSecret> further = all.subList(secrets.size(), all.size());
    return () -> {
      List<Verdict> first = judge.judgeUnder(secrets, submission, author);
      List<Verdict> second = judge.judgeUnder(secrets.reversed(), submission).reversed();
      List<SingleSecretValidation.Judgements> judged = new ArrayList<>();
      for (int i = 0; i < secrets.size(); i++) {
        judged.add(new SingleSecretValidation.Judgements(first.get(i), second.get(i)));
      }
      if (runsExtendedCheck && first.getFirst().verdict() == Verdict.Kind.PASSED) {
        judge
            .lookAgain(submission, secrets.getFirst(), first.getFirst())
            .filter(last -> last.verdict() != Verdict.Kind.PASSED)
            .ifPresent(last -> judged.set(0, new SingleSecretValidation.Judgements(last, last)));
      }
      if (!further.isEmpty()) {
        FirstFailureFinder.under(further, submission, first, judge::judgeUnder)
            .forEach(once -> judged.add(new SingleSecretValidation.Judgements(once, once)));
      }
      return judged;
    };
  }

  /// The first `count` of the gate's own secrets, the same on every machine: SHA-256 of their
  /// numbers.
  public static List<GradingSecret> fixedSecrets(int count) {
    return IntStream.range(0, count).mapToObj(ExerciseValidator::fixedSecret).toList();
  }

  private static GradingSecret fixedSecret(int number) {
    try {
      byte[] text = ("faultline gate secret " + number).getBytes(StandardCharsets.UTF_8);
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(text);
      return GradingSecret.ofHex(HexFormat.of().formatHex(hash));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
