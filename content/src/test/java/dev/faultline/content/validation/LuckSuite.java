package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.validation.StrategyArchives.Label;
import dev.faultline.grader.GradingSecret;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Grades the model-written strategies in `tried/luck`. The wrong ones need events in a narrow
/// order, which the first verdict finds under some secrets at best.
@Tag("full")
class LuckSuite {
  private static final Path ARCHIVES = Path.of("src", "test", "resources", "tried", "luck");
  private static final int SECRETS = 5;

  @ParameterizedTest
  @ValueSource(strings = {"cap/store", "leader-follower/replica", "replicated-store/database"})
  void wrongStrategyFailsUnderEverySecretAndTheCorrectOnePasses(String id) {
    assertThat(verdicts(id, Label.WRONG, SECRETS))
        .map(Verdict::verdict)
        .containsOnly(Verdict.Kind.FAILED);
    assertThat(verdicts(id, Label.RIGHT, 1))
        .map(Verdict::verdict)
        .containsOnly(Verdict.Kind.PASSED);
  }

  @Test
  void startJustAfterTheDeadlineIsPrintedAsALaterTime() {
    assertThat(verdicts("overload/admission", Label.WRONG, SECRETS))
        .isNotEmpty()
        .map(it -> it.says().toString())
        .allMatch(it -> it.contains("after its deadline"))
        .noneMatch(it -> it.matches(".*started at ([0-9.]+) ms, after its deadline at \\1 ms.*"));
  }

  private static List<Verdict> verdicts(String id, Label label, int secrets) {
    Exercise exercise = ShippedContent.catalogue().exercise(id).orElseThrow();
    List<Verdict> verdicts = new ArrayList<>();
    for (SourceFile strategy : new StrategyArchives(ARCHIVES, label).strategiesOf(exercise)) {
      Submission submission =
          new Submission(exercise.spec(), List.of(strategy), Submission.Mode.SUBMIT);
      IntStream.rangeClosed(1, secrets)
          .mapToObj(it -> GradingSecret.ofHex("%064x".formatted(it)))
          .forEach(it -> verdicts.add(Judges.shared().gradeFully(submission, it)));
    }
    return verdicts;
  }
}
