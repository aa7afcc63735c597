package dev.faultline.learning.mytests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Exercise;
import dev.faultline.grader.SourceFile;
import dev.faultline.learning.mytests.FailingRunSweep.ShownRun;
import dev.faultline.tidy.Shipped;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A sample of [FailingRunReplaySuite]: exercises with rules that apply only without faults.
@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FailingRunReplayTest {

  private final FailingRunSweep sweep = new FailingRunSweep();

  @AfterAll
  void stopJudge() {
    sweep.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"paxos/node", "three-phase-commit/majority", "saga/orchestrator"})
  void correctSolutionsPassTheLossyRunThatTheFirstWorkedSolutionFails(String id) {
    Exercise exercise = Shipped.catalogue().exercise(id).orElseThrow();
    SourceFile first = exercise.stages().getFirst().solution().orElseThrow();

    ShownRun run = sweep.shownRun(exercise, first).orElseThrow();

    assertThat(sweep.failures(exercise, List.of(run))).isEmpty();
  }

  @Test
  void correctSolutionsPassTheShrunkRunThatExceedsABudgetForAnAverage() {
    Exercise exercise = Shipped.catalogue().exercise("gossip/peer").orElseThrow();
    SourceFile floods = new SourceFile("Floods.java", Shipped.strategy(exercise.id(), "Floods"));

    ShownRun run = sweep.shownRun(exercise, floods).orElseThrow();

    assertThat(run.family()).isEqualTo("large-values");
    assertThat(sweep.failures(exercise, List.of(run))).isEmpty();
  }
}
