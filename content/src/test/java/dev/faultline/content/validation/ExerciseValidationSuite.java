package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.model.Exercise;
import dev.faultline.grader.Judge;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Validates each exercise as `./faultline check` does: every strategy is graded twice under each
/// secret, and those that pass also get the extended check.
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExerciseValidationSuite {

  /// `./faultline check` uses 20, which takes hours for the whole course.
  private static final int SECRETS = Integer.getInteger("faultline.secrets", 1);

  private final Judge judge = Judges.withProductionLimits();

  @AfterAll
  void stopJudge() {
    judge.close();
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource(ShippedContent.EXERCISES)
  void exerciseIsValid(Exercise exercise) throws InterruptedException {
    ExerciseValidationReport report =
        new ExerciseValidator()
            .withExtendedCheck()
            .check(exercise, judge, ExerciseValidator.fixedSecrets(SECRETS));

    assertThat(report.rows()).isNotEmpty();
    assertThat(report.rows()).filteredOn(row -> !row.ok()).as(report.exercise()).isEmpty();
    assertThat(report.falsePasses().errors()).isZero();
    assertThat(report.falseFails().errors()).isZero();
  }
}
