package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.model.Exercise;
import dev.faultline.grader.replay.CounterexampleRunner;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Replays a saved counterexample for the starter and each wrong strategy of every exercise.
@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EveryCounterexampleTest {
  private final CounterexampleRunner runner = new CounterexampleRunner(Judges.HANG_TIMEOUT);
  private final CounterexampleFolder counterexamples =
      new CounterexampleFolder(
          Path.of("src/test/resources/counterexamples"),
          runner,
          Boolean.getBoolean("faultline.updateCounterexamples"));

  @AfterAll
  void stopRunner() {
    runner.close();
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource(ShippedContent.EXERCISES)
  void starterAndWrongSolutionsFail(Exercise exercise) throws Exception {
    assertThat(counterexamples.check(exercise)).as(exercise.id()).isEmpty();
  }

  @Test
  void everyFileBelongsToAnExercise() throws IOException {
    assertThat(counterexamples.checkForOrphans(ShippedContent.catalogue().exercises())).isEmpty();
  }
}
