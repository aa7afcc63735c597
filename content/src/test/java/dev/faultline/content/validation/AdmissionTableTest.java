package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.ShippedContent;
import dev.faultline.content.model.Exercise;
import dev.faultline.engine.cache.admission.AccessTraceFamily;
import dev.faultline.sim.SentenceRenderer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The minimum scores and policy results in the lesson and the task match actual runs.
@Tag("integration")
class AdmissionTableTest {

  private static Path folder;
  private static List<String> rows;

  @BeforeAll
  static void measure(@TempDir Path classes) throws Exception {
    CourseCatalogue catalogue = ShippedContent.catalogue();
    Exercise exercise = catalogue.exercise("tinylfu/policy").orElseThrow();
    folder = catalogue.folderOf(exercise);
    rows = AdmissionTable.rows(exercise, classes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "zh"})
  void lessonTableMatchesMeasurements(String language) throws IOException {
    List<String> written =
        Files.readAllLines(folder.resolveSibling("lesson." + language + ".md")).stream()
            .filter(line -> line.matches("\\|[^|]+(\\| [−*0-9]+ )+\\|"))
            .map(line -> line.substring(line.indexOf('|', 1)))
            .toList();

    assertThat(written).containsExactlyElementsOf(rows);
  }

  @Test
  void onlyWrongPoliciesMissAMinimumScore() {
    int firstWrong = 1 + AdmissionTable.RIGHT.size();

    assertThat(rows.subList(0, firstWrong)).noneMatch(row -> row.contains("*"));
    assertThat(rows.subList(firstWrong, rows.size())).allMatch(row -> row.contains("**"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "zh"})
  void taskStatesEveryMinimumScore(String language) throws IOException {
    SentenceRenderer messages = SentenceRenderer.of("cache", Locale.of(language));
    List<String> lines = Files.readAllLines(folder.resolve("exercise.yaml"));

    for (AccessTraceFamily family : AccessTraceFamily.values()) {
      String name = messages.text("family." + family.id());
      String floor = " " + AdmissionTable.format(family.floorPercent()) + "%";
      assertThat(lines).as(name).anyMatch(line -> line.contains(name) && line.contains(floor));
    }
  }
}
