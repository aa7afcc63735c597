package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.validation.ArchiveGrader.Outcome;
import dev.faultline.content.validation.ArchiveGrader.Until;
import dev.faultline.content.validation.StrategyArchives.Label;
import dev.faultline.grader.GradingSecret;
import dev.faultline.grader.Judge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The correct model-written strategies in `tried/` must pass. `./faultline bench catch-rate`
/// grades the wrong ones. [ShippedContent] says how to select exercises.
@Tag("full")
class BlindStrategySuite {

  static final GradingSecret SECRET = ArchiveGrader.SECRET;

  private static final Path FOLDER = Path.of("src", "test", "resources", "tried");
  private static final StrategyArchives RIGHT = new StrategyArchives(FOLDER, Label.RIGHT);
  private static final StrategyArchives WRONG = new StrategyArchives(FOLDER, Label.WRONG);

  /// Written as correct, but wrong; see `content/src/test/README.md`.
  private static final Set<String> MISLABELLED =
      Set.of(
          "two-phase-commit/participant KeysWithIndexNoFields.java",
          "two-phase-commit/participant KeysWithIndexNoFieldsToo.java");

  @Test
  void everyArchiveBelongsToAnExercise() throws IOException {
    List<Path> expected =
        ShippedContent.catalogue().exercises().stream()
            .flatMap(it -> Stream.of(RIGHT.fileOf(it), WRONG.fileOf(it)))
            .toList();

    try (Stream<Path> files = Files.list(FOLDER)) {
      assertThat(files.filter(it -> it.toString().endsWith(".zip")))
          .isNotEmpty()
          .isSubsetOf(expected);
    }
  }

  @Test
  void correctStrategiesPassTheFirstVerdict() throws InterruptedException {
    try (Judge judge = Judges.withProductionLimits()) {
      List<ArchiveGrader.Result> results =
          new ArchiveGrader(judge, Until.FIRST_VERDICT, System.out::println)
              .grade(RIGHT, ShippedContent.exercises(it -> RIGHT.strategiesOf(it).size()));

      assertThat(results)
          .filteredOn(it -> !MISLABELLED.contains(it.exercise() + " " + it.strategy()))
          .allMatch(it -> it.outcome() == Outcome.PASSES, "passes");
    }
  }
}
