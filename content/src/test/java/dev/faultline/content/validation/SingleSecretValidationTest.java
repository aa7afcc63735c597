package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.content.ContentFolder;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.validation.ExerciseValidationReport.Row;
import dev.faultline.content.validation.ExerciseValidationReport.StrategyKind;
import dev.faultline.grader.GradingSecret;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Verdict;
import dev.faultline.grader.Verdict.FamilyResult;
import dev.faultline.grader.Verdict.Kind;
import dev.faultline.grader.Verdict.Reason;
import dev.faultline.sim.Property;
import dev.faultline.sim.Sentence;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.assertj.core.groups.Tuple;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SingleSecretValidationTest {

  @TempDir private Path directory;
  private Exercise exercise;

  @BeforeEach
  void loadExercise() {
    exercise = new ContentFolder(directory).load().exercise("first/game").orElseThrow();
  }

  @Test
  void validExercisePasses() {
    List<Row> rows =
        new SingleSecretValidation(exercise, twice(SingleSecretValidationTest::expectedVerdict))
            .rows();

    assertThat(rows)
        .extracting(Row::kind, Row::strategy, Row::expected, Row::actual, Row::message)
        .containsExactly(
            row(StrategyKind.STARTER, "Starter.java", "failed", "failed on ends"),
            row(StrategyKind.REFERENCE, "Reference.java", "passed", "passed"),
            row(StrategyKind.WRONG, "Forgets.java", "failed on keeps", "failed on keeps"),
            row(StrategyKind.RIGHT, "Slow.java", "passed", "passed"));
  }

  @Test
  void wrongStrategyThatPassesIsAFalsePass() {
    ExerciseValidationReport report =
        report(source -> verdict(Kind.PASSED, Reason.NONE, null, 10, "d"));

    assertThat(report.ok()).isFalse();
    assertThat(report.falsePasses()).isEqualTo(new GradingErrorRate(2, 2));
    assertThat(report.falseFails()).isEqualTo(new GradingErrorRate(0, 2));
    assertThat(message(report, "Forgets.java"))
        .startsWith("must be 'failed on keeps' and is 'passed'")
        .endsWith("; add hidden runs to a family that targets this bug");
  }

  @Test
  void wrongStrategyMustFailOnItsOwnProperty() {
    ExerciseValidationReport report =
        report(source -> verdict(Kind.FAILED, Reason.PROPERTY, "ends", 10, "d"));

    assertThat(message(report, "Forgets.java"))
        .isEqualTo(
            "must be 'failed on keeps' and is 'failed on ends' in the family 'rough';"
                + " if its bug can violate either property, write 'breaks: [keeps, ends]' in exercise.yaml");
    assertThat(message(report, "Starter.java")).isEmpty();
    assertThat(report.falsePasses().errors()).isZero();
    assertThat(report.falseFails()).isEqualTo(new GradingErrorRate(2, 2));
  }

  @Test
  void wrongStrategyMayNameSeveralProperties() {
    exercise =
        new ContentFolder(directory)
            .replace(ContentFolder.EXERCISE, "Forgets: keeps", "Forgets: { breaks: [keeps, ends] }")
            .load()
            .exercise("first/game")
            .orElseThrow();

    for (String property : List.of("keeps", "ends")) {
      ExerciseValidationReport report =
          report(_ -> verdict(Kind.FAILED, Reason.PROPERTY, property, 10, "d"));
      assertThat(message(report, "Forgets.java")).isEmpty();
      assertThat(report.idleFamilies()).containsExactly("calm");
    }
    assertThat(
            message(
                report(_ -> verdict(Kind.FAILED, Reason.PROPERTY, "third", 10, "d")),
                "Forgets.java"))
        .contains("'breaks: [keeps, ends, third]'");
  }

  @Test
  void starterMustCompile() {
    ExerciseValidationReport report =
        report(source -> verdict(Kind.REJECTED, Reason.COMPILE, null, 0, ""));

    assertThat(message(report, "Starter.java"))
        .startsWith("must be 'failed' and is 'rejected: compile'")
        .endsWith("; './faultline grade first/game Starter --reveal' shows where");
  }

  @Test
  void suggestedCommandUsesTheSecretThatFailed() {
    String fingerprint =
        ExerciseValidator.fixedSecrets(ExerciseValidator.FIXED_SECRETS).getLast().fingerprint();

    ExerciseValidationReport report =
        report(_ -> verdict(Kind.FAILED, Reason.PROPERTY, "ends", 10, "d", fingerprint));

    String hex = message(report, "Reference.java").replaceAll(".* --secret (\\w+)'.*", "$1");
    assertThat(GradingSecret.ofHex(hex).fingerprint()).isEqualTo(fingerprint);
  }

  @Test
  void inconclusiveVerdictFailsValidation() {
    ExerciseValidationReport report =
        report(source -> verdict(Kind.INCONCLUSIVE, Reason.OURS, null, 0, ""));

    assertThat(report.rows()).noneMatch(Row::ok);
  }

  @Test
  void detectsDifferingDigests() {
    List<String> calls = new ArrayList<>();

    ExerciseValidationReport report =
        report(source -> {
          calls.add("");
          return verdict(Kind.PASSED, Reason.NONE, null, 10, "d" + calls.size());
        });

    assertThat(message(report, "Reference.java")).startsWith("two verdicts differ");
  }

  @Test
  void rejectsRunOverHalfTheStepBudget() {
    assertThat(message(report(s -> verdict(Kind.PASSED, Reason.NONE, null, 500, "d")), "Slow.java"))
        .isEmpty();
    assertThat(message(report(s -> verdict(Kind.PASSED, Reason.NONE, null, 501, "d")), "Slow.java"))
        .isEqualTo(
            "a run took 501 steps, more than half of 1000; raise 'steps' in exercise.yaml, or find the loop");
  }

  @Test
  void referenceMustArmTheFaults() {
    ExerciseValidationReport report =
        report(source -> {
          Verdict verdict = verdict(Kind.PASSED, Reason.NONE, null, 10, "d");
          FamilyResult idle = new FamilyResult("calm", true, true, 1, null, null, null, 50, 44);
          return with(verdict, List.of(idle));
        });

    assertThat(message(report, "Reference.java"))
        .isEqualTo("the family 'calm' armed its faults in 44 of 50 runs, fewer than 90 %");
    assertThat(message(report, "Slow.java")).isEmpty();
  }

  @Test
  void referenceNeedsCompleteModelCheck() {
    ExerciseValidationReport report =
        report(source -> modelChecked(source.name().equals("Slow.java")));

    assertThat(message(report, "Reference.java"))
        .startsWith(
            "the reference must be searched to the end; the model check 'small' ended early: No violation in");
    assertThat(message(report, "Slow.java")).isEmpty();
  }

  @Test
  void incompleteModelCheckOfAlternativeIsOnlyNoted() {
    ExerciseValidationReport report =
        report(source -> modelChecked(source.name().equals("Reference.java")));

    assertThat(message(report, "Reference.java")).isEmpty();
    assertThat(message(report, "Slow.java")).isEmpty();
    assertThat(report.rows())
        .filteredOn(row -> row.strategy().equals("Slow.java"))
        .extracting(Row::note)
        .singleElement()
        .asString()
        .startsWith("the model check 'small' ended early: No violation in");
  }

  @Test
  void scoresCountCatchesPerFamily() {
    ExerciseValidationReport report = report(SingleSecretValidationTest::expectedVerdict);

    assertThat(report.families()).containsExactly("calm", "rough");
    assertThat(report.scores())
        .extracting(
            ExerciseValidationReport.Score::strategy,
            ExerciseValidationReport.Score::errors,
            score -> score.caughtBy("rough"))
        .containsExactly(
            tuple("Starter.java", new GradingErrorRate(0, 1), 1),
            tuple("Reference.java", new GradingErrorRate(0, 1), 0),
            tuple("Forgets.java", new GradingErrorRate(0, 1), 1),
            tuple("Slow.java", new GradingErrorRate(0, 1), 0));
    assertThat(report.idleFamilies()).containsExactly("calm");
  }

  @Test
  void violationOfOtherPropertyDoesNotCount() {
    ExerciseValidationReport report =
        report(source -> verdict(Kind.FAILED, Reason.PROPERTY, "ends", 10, "d"));

    assertThat(report.scores())
        .filteredOn(score -> score.strategy().equals("Forgets.java"))
        .extracting(ExerciseValidationReport.Score::errors, score -> score.caughtBy("rough"))
        .containsExactly(tuple(new GradingErrorRate(1, 1), 0));
    assertThat(report.idleFamilies()).containsExactly("calm", "rough");
  }

  @Test
  void boundsAreThoseOfClopperAndPearson() {
    assertThat(new GradingErrorRate(0, 100).upper95()).isCloseTo(0.02951, within());
    assertThat(new GradingErrorRate(1, 10).upper95()).isCloseTo(0.39416, within());
    assertThat(new GradingErrorRate(0, 0).upper95()).isEqualTo(1);
    assertThat(new GradingErrorRate(3, 3).upper95()).isEqualTo(1);
  }

  private static org.assertj.core.data.Offset<Double> within() {
    return org.assertj.core.data.Offset.offset(0.00001);
  }

  private ExerciseValidationReport report(Function<SourceFile, Verdict> grader) {
    return new ExerciseValidationReport(
        "first/game", "v", new SingleSecretValidation(exercise, twice(grader)).rows());
  }

  private static Function<SourceFile, SingleSecretValidation.VerdictPair> twice(
      Function<SourceFile, Verdict> grader) {
    return source ->
        new SingleSecretValidation.VerdictPair(grader.apply(source), grader.apply(source));
  }

  private static String message(ExerciseValidationReport report, String strategy) {
    return report.rows().stream()
        .filter(row -> row.strategy().equals(strategy))
        .map(Row::message)
        .findFirst()
        .orElseThrow();
  }

  private static Tuple row(StrategyKind part, String strategy, String expected, String actual) {
    return tuple(part, strategy, expected, actual, "");
  }

  private static Verdict modelChecked(boolean isComplete) {
    Sentence message = Sentence.of("search.states", "100");
    Verdict.Search search = new Verdict.Search(100, isComplete);
    FamilyResult small =
        new FamilyResult(
            "small",
            false,
            true,
            1,
            Property.Kind.SAFETY,
            null,
            message,
            1,
            1,
            search,
            List.of(),
            null);
    return with(verdict(Kind.PASSED, Reason.NONE, null, 10, "d"), List.of(small));
  }

  private static Verdict expectedVerdict(SourceFile source) {
    return switch (source.name()) {
      case "Starter.java" -> verdict(Kind.FAILED, Reason.PROPERTY, "ends", 10, "d");
      case "Forgets.java" -> verdict(Kind.FAILED, Reason.PROPERTY, "keeps", 10, "d");
      default -> verdict(Kind.PASSED, Reason.NONE, null, 10, "d");
    };
  }

  static Verdict verdict(
      Kind kind, Reason reason, @Nullable String property, long steps, String digest) {
    return verdict(kind, reason, property, steps, digest, /* secret= */ "f");
  }

  private static Verdict verdict(
      Kind kind,
      Reason reason,
      @Nullable String property,
      long steps,
      String digest,
      String secret) {
    Sentence message = Sentence.of("k");
    Property.Kind violated = property == null ? null : Property.Kind.SAFETY;
    FamilyResult calm = new FamilyResult("calm", false, true, 10, null, null, null, 3, 3);
    FamilyResult rough =
        new FamilyResult("rough", true, violated == null, 30, violated, property, message, 21, 21);
    return new Verdict(
        "first/game",
        "v",
        3,
        1,
        "25",
        "",
        secret,
        kind,
        reason,
        0,
        List.of(),
        kind == Kind.PASSED || kind == Kind.FAILED ? List.of(calm, rough) : List.of(),
        null,
        message,
        new Verdict.Steps(steps, 1000, 0),
        digest,
        new Verdict.Millis(0, 0, 0));
  }

  static Verdict with(Verdict verdict, List<FamilyResult> families) {
    return new Verdict(
        verdict.exercise(),
        verdict.exerciseVersion(),
        verdict.engineVersion(),
        verdict.graderVersion(),
        verdict.jdk(),
        verdict.codeHash(),
        verdict.secret(),
        verdict.verdict(),
        verdict.reason(),
        verdict.score(),
        verdict.compile(),
        families,
        verdict.counterexample(),
        verdict.says(),
        verdict.steps(),
        verdict.digest(),
        verdict.millis());
  }
}
