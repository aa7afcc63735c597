package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ContentFolder;
import dev.faultline.content.model.Exercise;
import dev.faultline.grader.GradingSecret;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.grader.Verdict.FamilyResult;
import dev.faultline.grader.Verdict.Kind;
import dev.faultline.grader.Verdict.Reason;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The exercise has two families. Under the secret at index `i` family `i` fails, so under the
/// third none does.
class FirstFailureFinderTest {

  private static final List<GradingSecret> SECRETS = ExerciseValidator.fixedSecrets(3);

  @TempDir private Path directory;

  private final List<String> calls = new ArrayList<>();

  @Test
  void regradesFullyIfEarlyFamiliesPass() {
    List<Verdict> verdicts = gradeGiven(List.of(verdict(0, 2)));

    assertThat(verdicts).containsExactly(verdict(0, 1), verdict(1, 2), verdict(2, 2));
    assertThat(calls).containsExactly("3 secrets, 1 families", "2 secrets, 2 families");
  }

  @Test
  void gradesFullyIfAKnownVerdictPassed() {
    List<Verdict> verdicts = gradeGiven(List.of(verdict(0, 2), verdict(2, 2)));

    assertThat(verdicts).containsExactly(verdict(0, 2), verdict(1, 2), verdict(2, 2));
    assertThat(calls).containsExactly("3 secrets, 2 families");
  }

  @Test
  void gradesTheNamedStageAfterAnEarlierFailure() {
    gradeGiven(List.of(verdict(0, 2)), 2);

    assertThat(calls).containsExactly("3 secrets, 2 families");
  }

  private List<Verdict> gradeGiven(List<Verdict> known) {
    return gradeGiven(known, 0);
  }

  private List<Verdict> gradeGiven(List<Verdict> known, int minFamilies) {
    Exercise exercise = new ContentFolder(directory).load().exercise("first/game").orElseThrow();
    Submission submission =
        new Submission(exercise.spec(), List.of(exercise.reference()), Submission.Mode.SUBMIT);
    return FirstFailureFinder.gradeUnder(SECRETS, submission, known, minFamilies, this::grade);
  }

  private List<Verdict> grade(List<GradingSecret> secrets, Submission submission) {
    int families = submission.exercise().families().size();
    calls.add(secrets.size() + " secrets, " + families + " families");
    return secrets.stream().map(secret -> verdict(SECRETS.indexOf(secret), families)).toList();
  }

  private static Verdict verdict(int failing, int families) {
    return SingleSecretValidationTest.with(
        SingleSecretValidationTest.verdict(
            failing < families ? Kind.FAILED : Kind.PASSED, Reason.NONE, null, 10, "d"),
        IntStream.range(0, families)
            .mapToObj(i -> new FamilyResult("f" + i, true, i != failing, 1, null, null, null, 1, 1))
            .toList());
  }
}
