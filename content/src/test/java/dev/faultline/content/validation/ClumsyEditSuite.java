package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.validation.ClumsyEditSweep.Result;
import dev.faultline.grader.Judge;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Grades up to 11 clumsy edits of each reference solution, under the learners' time limits.
///
/// - `-Dsweep.exercises=paxos|database` selects the ids that contain a match of this pattern.
/// - `-Dsweep.from=3 -Dsweep.to=5` selects the edits 3 and 4 of each exercise.
/// - `-Dsweep.seed=2` gives other edits.
/// - `-Dsweep.threads=1` grades one exercise at a time.
@Tag("full")
class ClumsyEditSuite {

  private static final int DEFAULT_COUNT = 11;
  private static final String IDS = ".*(" + System.getProperty("sweep.exercises", "") + ").*";
  private static final int FROM = Integer.getInteger("sweep.from", 0);
  private static final int TO = Integer.getInteger("sweep.to", DEFAULT_COUNT);
  private static final long SEED = Long.getLong("sweep.seed", 1);
  private static final int THREADS = Integer.getInteger("sweep.threads", 2);

  /// Each thread submits as one learner, so that its runner stays warm.
  private static final ThreadLocal<UUID> LEARNER = ThreadLocal.withInitial(UUID::randomUUID);

  @Test
  void noVerdictIsInconclusive() throws Exception {
    List<Exercise> exercises = ShippedContent.catalogue().exercises();
    List<Future<List<Result>>> tasks = new ArrayList<>();

    try (Judge judge = Judges.withProductionLimits();
        ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      var sweep = new ClumsyEditSweep(judge, SEED, Path.of("target/clumsy-edits/seed-" + SEED));
      for (Exercise exercise : exercises) {
        if (ShippedContent.isSelected(exercise.spec()) && exercise.id().matches(IDS)) {
          tasks.add(threads.submit(() -> sweep.grade(exercise, FROM, TO, LEARNER.get())));
        }
      }
    }
    List<Result> results = new ArrayList<>();
    for (Future<List<Result>> task : tasks) {
      results.addAll(task.get());
    }

    assertThat(results).filteredOn(Result::isInconclusive).isEmpty();
    if (tasks.size() == exercises.size() && FROM == 0 && TO >= DEFAULT_COUNT) {
      assertThat(results.size()).as("edits that compile").isGreaterThanOrEqualTo(600);
    }
  }
}
