package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ContentFolder;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.validation.ExerciseValidationReport.Row;
import dev.faultline.grader.Verdict;
import dev.faultline.grader.Verdict.FamilyResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Stage 1 of the exercise has the family `calm`, and stage 2 has `rough`.
class ExpectedStageTest {

  @TempDir private Path directory;

  @Test
  void failureInALaterStageIsNotEnough() {
    assertThat(row("1", passed("calm"), failed("rough", false)).message())
        .startsWith("must fail stage 1, but passes its families [calm]");
  }

  @Test
  void failureInAnEarlierStageIsNotEnough() {
    assertThat(row("2", failed("calm", false), passed("rough")).message())
        .startsWith("must fail stage 2");
  }

  @Test
  void otherStagesMayFailToo() {
    Row row = row("2", failed("calm", true), failed("rough", false));

    assertThat(row.message()).isEmpty();
    assertThat(row.note()).isEmpty();
  }

  @Test
  void failureInHiddenRunsIsOnlyNoted() {
    Row row = row("2", passed("calm"), failed("rough", true));

    assertThat(row.message()).isEmpty();
    assertThat(row.note()).startsWith("only hidden runs catch it in stage 2");
  }

  @Test
  void ungradedStageDoesNotCountAsPassed() {
    assertThat(row("2", failed("calm", false)).message()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "3", "last"})
  void unknownStageIsRejected(String stage) {
    assertThat(folder(stage).problems())
        .singleElement()
        .asString()
        .contains("'stage' is '" + stage + "'", "from 1 to 2");
  }

  @Test
  void stageChangesTheCacheKeyButNotTheVersion() {
    Exercise first = exercise("1");
    Exercise second = exercise("2");

    assertThat(ValidationCacheKey.of(first)).isNotEqualTo(ValidationCacheKey.of(second));
    assertThat(first.spec().version()).isEqualTo(second.spec().version());
  }

  private Row row(String stage, FamilyResult... families) {
    Exercise exercise = exercise(stage);
    Verdict failed =
        SingleSecretValidationTest.verdict(
            Verdict.Kind.FAILED, Verdict.Reason.PROPERTY, "keeps", 10, "d");
    Verdict verdict = SingleSecretValidationTest.with(failed, List.of(families));
    return SingleSecretValidation.row(
        exercise, exercise.wrong().getFirst().source(), verdict, verdict);
  }

  private Exercise exercise(String stage) {
    return folder(stage).load().exercise("first/game").orElseThrow();
  }

  private ContentFolder folder(String stage) {
    return new ContentFolder(directory)
        .replace(
            ContentFolder.EXERCISE,
            "Forgets: keeps",
            "Forgets: { breaks: keeps, stage: " + stage + " }");
  }

  private static FamilyResult passed(String id) {
    return new FamilyResult(id, true, true, 1, null, null, null, 1, 1);
  }

  private static FamilyResult failed(String id, boolean hidden) {
    return new FamilyResult(id, hidden, false, 1, null, "keeps", null, 1, 1);
  }
}
