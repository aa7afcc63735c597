package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.validation.ArchiveGrader.Outcome;
import dev.faultline.content.validation.ArchiveGrader.Result;
import dev.faultline.content.validation.ArchiveGrader.Until;
import dev.faultline.content.validation.StrategyArchives.Label;
import dev.faultline.grader.Judge;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Grades, with the extended check, the correct strategies of the blind trials, and the wrong ones
/// that are regression cases. `./faultline bench catch-rate` measures how many wrong ones fail.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class BlindTrialSuite {

  private final Judge judge = Judges.withProductionLimits();

  @AfterAll
  void stopJudge() {
    judge.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"trial", "tried/limits", "tried/misses"})
  void correctStrategiesPass(String folder) throws InterruptedException {
    assertThat(grade(folder, Label.RIGHT)).allMatch(it -> it.outcome() == Outcome.PASSES, "passes");
  }

  /// The limit search runs scenarios that exceed their constants, and must still reach a verdict.
  @Test
  void wrongStrategiesWithLimitsGetAVerdict() throws InterruptedException {
    assertThat(grade("tried/limits", Label.WRONG))
        .allMatch(it -> it.outcome() != Outcome.NO_VERDICT, "gets a verdict");
  }

  /// Each of these once passed, and stands for a kind of run that the grader did not have.
  @Test
  void formerMissesFail() throws InterruptedException {
    assertThat(grade("tried/misses", Label.WRONG)).allMatch(Result::isCaught, "fails");
  }

  private List<Result> grade(String folder, Label label) throws InterruptedException {
    StrategyArchives archives = new StrategyArchives(Path.of("src/test/resources", folder), label);
    assertThat(ShippedContent.catalogue().exercises())
        .map(archives::fileOf)
        .anyMatch(Files::exists);

    return new ArchiveGrader(judge, Until.EXTENDED_CHECK, System.out::println)
        .grade(archives, ShippedContent.exercises(it -> archives.strategiesOf(it).size()));
  }
}
