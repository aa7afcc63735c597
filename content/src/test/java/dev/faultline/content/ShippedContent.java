package dev.faultline.content;

import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Puzzle;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.sim.Engines;
import dev.faultline.testing.SelectedLessons;
import dev.faultline.testing.Shard;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;

/// The lessons of this repository, loaded once per JVM.
///
/// `-Dfaultline.engines=cache,store` selects the exercises and puzzles of those engines, and
/// `-Dexercise=paxos/` selects the ids with that prefix.
public final class ShippedContent {

  /// Tests run in the module's folder, which is the content folder.
  public static final Path FOLDER = Path.of("").toAbsolutePath();

  public static final String EXERCISES = "dev.faultline.content.ShippedContent#selectedExercises";
  public static final String PUZZLES = "dev.faultline.content.ShippedContent#selectedPuzzles";

  /// Whether a sweep goes over all content outside the full tier, so that it must be brief.
  public static final boolean IS_BRIEF =
      SelectedLessons.areAll()
          && System.getProperty("faultline.engines") == null
          && !Boolean.getBoolean("faultline.full");

  private static @Nullable CourseCatalogue catalogue;

  private ShippedContent() {}

  public static synchronized CourseCatalogue catalogue() {
    if (catalogue == null) {
      try {
        catalogue = CourseCatalogue.load(FOLDER);
      } catch (ContentException e) {
        throw new AssertionError(e.getMessage(), e);
      }
    }
    return catalogue;
  }

  static Stream<Named<Exercise>> selectedExercises() {
    return exercises(_ -> 1).stream().map(exercise -> Named.of(exercise.id(), exercise));
  }

  /// The selected exercises of the current [Shard], balanced by `cost`.
  public static List<Exercise> exercises(ToLongFunction<Exercise> cost) {
    return Shard.CURRENT.select(
        catalogue().exercises().stream().filter(it -> isSelected(it.spec())).toList(), cost);
  }

  public static Stream<Named<Puzzle>> selectedPuzzles() {
    return catalogue().puzzles().stream()
        .filter(puzzle -> isSelected(puzzle.strategy().spec()))
        .map(puzzle -> Named.of(puzzle.id(), puzzle));
  }

  public static boolean isSelected(ExerciseSpec spec) {
    String engines = System.getProperty("faultline.engines", engineOf(spec));
    return List.of(engines.split(",")).contains(engineOf(spec))
        && SelectedLessons.include(spec.id());
  }

  /// The name that selects `spec` in `./faultline test`.
  public static String engineOf(ExerciseSpec spec) {
    return Engines.hostOf(spec.engine())
        .orElse(spec.custom().isPresent() ? "custom" : spec.engine());
  }
}
