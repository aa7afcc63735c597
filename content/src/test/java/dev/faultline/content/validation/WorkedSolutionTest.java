package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.ExerciseStageText;
import dev.faultline.engine.spring.SpringSubmission;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks by grading that no built-in worked solution gives away the next stage.
@Tag("full")
class WorkedSolutionTest {

  private static final UUID AUTHOR = UUID.randomUUID();

  @AfterAll
  static void stopRunners() {
    Judges.shared().releaseRunners(AUTHOR);
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource(ShippedContent.EXERCISES)
  void solutionPassesItsStageAndFailsTheNextOne(Exercise exercise) {
    List<String> problems = new ArrayList<>();
    int families = 0;
    for (int i = 0; i + 1 < exercise.stages().size(); i++) {
      ExerciseStageText stage = exercise.stages().get(i);
      ExerciseStageText next = exercise.stages().get(i + 1);
      families += stage.families().size();
      SourceFile solution = stage.solution().orElse(null);
      if (solution == null
          || ((next.rules().isEmpty() || exercise.hasSolutionPatches())
              && next.solution().equals(stage.solution()))) {
        continue;
      }
      for (Verdict verdict : grade(exercise, families + next.families().size(), solution)) {
        String failed =
            verdict.families().stream()
                .filter(it -> !it.passed())
                .map(Verdict.FamilyResult::id)
                .findFirst()
                .orElse("no family");
        if (!next.families().contains(failed)) {
          problems.add("stage %d fails %s: %s".formatted(i + 1, failed, verdict.says().key()));
        }
      }
    }

    assertThat(problems).as(exercise.id()).isEmpty();
  }

  private static List<Verdict> grade(Exercise exercise, int families, SourceFile solution) {
    // A stage of a Spring exercise describes a mistake in the code, so Run must show it too.
    List<Submission.Mode> modes =
        SpringSubmission.isEngine(exercise.spec().engine())
            ? List.of(Submission.Mode.RUN, Submission.Mode.SUBMIT)
            : List.of(Submission.Mode.SUBMIT);
    return modes.stream()
        .map(it -> new Submission(exercise.spec().upTo(families), List.of(solution), it))
        .flatMap(it ->
            Judges.shared().gradeUnder(ExerciseValidator.fixedSecrets(3), it, AUTHOR).stream())
        .toList();
  }
}
