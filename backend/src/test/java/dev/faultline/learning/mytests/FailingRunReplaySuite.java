package dev.faultline.learning.mytests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Exercise;
import dev.faultline.learning.mytests.FailingRunSweep.ShownRun;
import dev.faultline.testing.SelectedLessons;
import dev.faultline.testing.Shard;
import dev.faultline.tidy.Shipped;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Every correct solution passes the failing run of each starter, worked solution and wrong
/// solution. `-Dexercise=paxos/` selects the ids with that prefix.
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FailingRunReplaySuite {

  private final FailingRunSweep sweep = new FailingRunSweep();

  @AfterAll
  void stopJudge() {
    sweep.close();
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("exercises")
  void correctSolutionsPassEveryShownRun(Exercise exercise) {
    List<ShownRun> runs = sweep.shownRuns(exercise);

    List<String> failures = sweep.failures(exercise, runs);

    System.out.printf("%s: %d runs, %d failures%n", exercise.id(), runs.size(), failures.size());
    failures.forEach(System.out::println);
    assertThat(failures).isEmpty();
  }

  Stream<Named<Exercise>> exercises() {
    return Shard.CURRENT.select(Shipped.catalogue().exercises()).stream()
        .filter(it -> SelectedLessons.include(it.id()))
        .map(it -> Named.of(it.id(), it));
  }
}
