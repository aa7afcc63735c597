package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.custom.SpecDescriptionCache;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.parsing.source.FolderListing;
import dev.faultline.content.validation.ExerciseValidationReport.Row;
import dev.faultline.grader.CustomSources;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.Judge;
import dev.faultline.grader.ScenarioFamilySpec;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Grades the reference solution of each exercise, and in the integration tier the other correct
/// solutions. A sweep over all exercises makes only a part of their hidden runs.
/// `ExerciseValidationSuite` does the complete validation.
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EveryExerciseTest {

  private static final boolean IS_UPDATING = Boolean.getBoolean("faultline.updateCounterexamples");

  private static final int HIDDEN_RUNS_PER_SAMPLED = ShippedContent.IS_BRIEF ? 5 : 1;

  private final UUID author = UUID.randomUUID();
  private final Judge judge = Judges.shared();

  @AfterAll
  void stopRunners() {

    judge.releaseRunners(author);
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource(ShippedContent.EXERCISES)
  void referencePasses(Exercise exercise) {
    if (!validation(exercise, EveryExerciseTest::sampled).referenceRow().ok()) {
      // A few runs can trigger too few faults by chance. All runs include them, and decide.
      Row row = validation(exercise, UnaryOperator.identity()).referenceRow();
      assertThat(problems(List.of(row))).as(exercise.id()).isEmpty();
    }
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource(ShippedContent.EXERCISES)
  @Tag("integration")
  void otherCorrectSolutionsPass(Exercise exercise) {
    assertThat(problems(gradeOtherCorrectSolutions(exercise))).as(exercise.id()).isEmpty();
  }

  @Test
  void everyWrongSolutionNamesItsStage() {
    for (Exercise exercise : ShippedContent.catalogue().exercises()) {
      assertThat(exercise.wrong())
          .filteredOn(it -> it.stage().isEmpty())
          .extracting(it -> it.source().name())
          .as("%s: add 'stage' to these wrong solutions in exercise.yaml", exercise.id())
          .isEmpty();
    }
  }

  /// Without these files, loading the built-in lessons would start a compiler and a runner.
  @Test
  @Tag("integration")
  void shippedSpecDescriptionsAreCurrent() throws Exception {
    Path folder = Path.of("src/main/resources" + SpecDescriptionCache.SHIPPED);
    String remedy = "; run ./faultline test --update-counterexamples custom, or spring";
    List<String> orphans = new ArrayList<>(FolderListing.names(folder, "", new ArrayList<>()));
    for (Exercise exercise : ShippedContent.catalogue().exercises()) {
      Optional<CustomSources> sources = exercise.spec().custom();
      sources.map(SpecDescriptionCache::fileName).ifPresent(orphans::remove);
      if (sources.isPresent() && ShippedContent.isSelected(exercise.spec())) {
        Path file = folder.resolve(SpecDescriptionCache.fileName(sources.get()));
        String description = judge.describe(sources.get()).encode();
        if (IS_UPDATING) {
          Files.createDirectories(folder);
          Files.writeString(file, description);
        }
        assertThat(file).as(exercise.id() + remedy).hasContent(description);
      }
    }
    for (String orphan : orphans) {
      if (IS_UPDATING) {
        Files.delete(folder.resolve(orphan));
      }
      assertThat(folder.resolve(orphan)).as("an outdated description" + remedy).doesNotExist();
    }
  }

  private static List<String> problems(List<Row> rows) {
    return rows.stream()
        .filter(row -> !row.ok())
        .map(row -> row.strategy() + ": " + row.message())
        .toList();
  }

  private SingleSecretValidation validation(Exercise exercise, UnaryOperator<ExerciseSpec> runs) {
    return new SingleSecretValidation(
        exercise,
        source -> {
          Verdict verdict = grade(runs.apply(exercise.spec()), source);
          return new SingleSecretValidation.VerdictPair(verdict, verdict);
        });
  }

  private List<Row> gradeOtherCorrectSolutions(Exercise exercise) {
    List<Row> rows = new ArrayList<>(validation(exercise, EveryExerciseTest::sampled).rightRows());
    if (exercise.hasLongSolutions()) {
      return rows; // WorkedSolutionTest grades these, in the full tier.
    }
    exercise
        .solutions()
        .forEach((solution, stages) -> {
          Verdict verdict = grade(sampled(stages), solution);
          if (verdict.verdict() != Verdict.Kind.PASSED) {
            rows.add(SingleSecretValidation.failedSolution(solution, verdict));
          }
        });
    return rows;
  }

  private Verdict grade(ExerciseSpec spec, SourceFile source) {
    Submission submission = new Submission(spec, List.of(source), Submission.Mode.SUBMIT);
    return judge.gradeUnder(List.of(CounterexampleFolder.SECRET), submission, author).getFirst();
  }

  private static ExerciseSpec sampled(ExerciseSpec spec) {
    List<ScenarioFamilySpec> families =
        spec.families().stream()
            .map(it ->
                new ScenarioFamilySpec(
                    it.id(),
                    it.visibleRuns(),
                    Math.ceilDiv(it.hiddenRuns(), HIDDEN_RUNS_PER_SAMPLED),
                    it.points(),
                    it.maxStates()))
            .toList();
    return new ExerciseSpec(
        spec.id(),
        spec.version(),
        spec.engine(),
        spec.role(),
        spec.className(),
        families,
        spec.stepBudget(),
        spec.reveal(),
        spec.custom(),
        spec.inherited());
  }
}
