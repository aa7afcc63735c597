package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.validation.ClumsyEditSweep.Result;
import dev.faultline.grader.SourceBundle;
import dev.faultline.grader.SourceFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the generator of clumsy edits, and grades a sample of those in [ClumsyEditSuite].
@Tag("integration")
class ClumsyEditTest {

  private static final UUID LEARNER = UUID.randomUUID();

  @AfterAll
  static void stopRunners() {
    Judges.shared().releaseRunners(LEARNER);
  }

  @ParameterizedTest
  @CsvSource({"hello-fault/coffee, 6", "durable-server/database, 3"})
  void noVerdictIsInconclusive(String id, int count) throws IOException {
    var sweep = new ClumsyEditSweep(Judges.shared(), 1, Path.of("target/clumsy-edits/sample"));

    List<Result> results = sweep.grade(exercise(id), 0, count, LEARNER);

    assertThat(results).hasSize(count).noneMatch(Result::isInconclusive);
  }

  @Test
  void kindsTakeTurns() {
    assertThat(choose(1, ClumsyEdit.Kind.values().length))
        .extracting(ClumsyEdit::kind)
        .containsExactlyInAnyOrder(ClumsyEdit.Kind.values());
  }

  @Test
  void seedDeterminesTheEditAtEachIndex() {
    assertThat(choose(1, 5)).isEqualTo(choose(1, 20).subList(0, 5)).isNotEqualTo(choose(2, 5));
  }

  private static List<ClumsyEdit> choose(long seed, int count) {
    List<SourceFile> files = SourceBundle.split(exercise("snapshots/database").reference());
    return ClumsyEdit.choose(files, seed, count, _ -> true);
  }

  private static Exercise exercise(String id) {
    return ShippedContent.catalogue().exercises().stream()
        .filter(it -> it.id().equals(id))
        .findFirst()
        .orElseThrow();
  }
}
