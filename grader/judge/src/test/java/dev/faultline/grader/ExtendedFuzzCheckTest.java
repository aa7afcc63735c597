package dev.faultline.grader;

import static dev.faultline.grader.SharedJudge.JUDGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.custom.CustomEngine;
import dev.faultline.sim.adversary.fuzzer.Fuzzer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Passed submissions are fuzzed further, to find what the first sessions missed.
@Tag("integration")
class ExtendedFuzzCheckTest {

  private static final ScenarioFamilySpec CALM = new ScenarioFamilySpec("calm", 1, 4, 75);
  private static final ScenarioFamilySpec FUZZED = ScenarioFamilySpec.fuzzed(Fuzzer.EVENTS, 25);
  private static final long STEPS = 50_000_000;

  /// Correct except for high ballots, which the first check does not reach with this secret.
  private static final String RARELY_WRONG =
      Acceptors.CORRECT.replace(
          "state = saved;", "if (saved.promised().round() < 7) state = saved;");

  @Test
  void revokesPassWhenItFindsAViolation() {
    Submission submission = submission(RARELY_WRONG, CALM, FUZZED);
    Verdict first = SharedJudge.inWarmRunner(submission);
    assertThat(first.verdict()).isEqualTo(Verdict.Kind.PASSED);

    Verdict last = JUDGE.extendedCheck(submission, Acceptors.SECRET, first).orElseThrow();

    assertThat(last.verdict()).isEqualTo(Verdict.Kind.FAILED);
    assertThat(last.score()).isEqualTo(75);
    assertThat(last.families())
        .extracting(Verdict.FamilyResult::id, Verdict.FamilyResult::passed)
        .containsExactly(tuple("calm", true), tuple(Fuzzer.FAMILY, false));
    assertThat(last.counterexample()).isNotNull();
    assertThat(last.says()).isEqualTo(last.families().getLast().says());
    assertThat(JUDGE.gradeFully(submission, Acceptors.SECRET).withMillis(last.millis()))
        .isEqualTo(last);
  }

  @Test
  void failureInAnInheritedFamilyCostsThePointsOfTheFuzzer() {
    CustomSources sources =
        CustomCounter.defining(
            "exercise.budget(\"frugal\", exercise.scenario(\"old\")).syncsPerOperation(2);");
    ExerciseSpec exercise =
        new ExerciseSpec(
            "test/counter",
            "1",
            "custom-test",
            CustomEngine.ROLE,
            "MyCounter",
            List.of(new ScenarioFamilySpec("no-faults", 1, 0, 75), FUZZED),
            STEPS,
            ExerciseSpec.Reveal.TRACE,
            Optional.of(sources),
            List.of(new ScenarioFamilySpec("old", 0, 2, 0)));
    String wasteful =
        CustomCounter.onRequest(
            "for (int i = 0; i < 3; i++) { context.disk().put(\"call\", call); context.disk().sync(); }");
    Submission submission =
        new Submission(
            exercise, List.of(new SourceFile("MyCounter.java", wasteful)), Submission.Mode.SUBMIT);
    Verdict first = SharedJudge.inWarmRunner(submission);
    assertThat(first.verdict()).isEqualTo(Verdict.Kind.PASSED);

    Verdict last = JUDGE.extendedCheck(submission, Acceptors.SECRET, first).orElseThrow();

    assertThat(last.score()).isEqualTo(75);
    assertThat(last.families())
        .extracting(Verdict.FamilyResult::id, Verdict.FamilyResult::property)
        .containsExactly(tuple("no-faults", null), tuple(Fuzzer.FAMILY, "frugal"));
    assertThat(last.counterexample())
        .extracting(Verdict.Counterexample::family)
        .isEqualTo(Fuzzer.FAMILY);
  }

  @Test
  void keepsVerdictOfCorrectSolution() {
    Submission submission = submission(Acceptors.CORRECT, CALM, FUZZED);
    Verdict first = SharedJudge.inWarmRunner(submission);

    assertThat(JUDGE.extendedCheck(submission, Acceptors.SECRET, first)).containsSame(first);
  }

  @Test
  void skipsExercisesWithoutFuzzing() {
    Submission submission = submission("no Java at all", CALM);
    Verdict first = SharedJudge.inWarmRunner(submission(Acceptors.CORRECT, CALM));

    assertThat(JUDGE.extendedCheck(submission, Acceptors.SECRET, first)).containsSame(first);
  }

  @Test
  void doesNotRepeatFuzzingSeeds() {
    ExerciseSpec exercise =
        submission("", ScenarioFamilySpec.fuzzed(8 * Fuzzer.EVENTS, 25)).exercise();
    List<Long> first = hidden(exercise, Submission.Mode.SUBMIT);
    List<Long> second = hidden(exercise, Submission.Mode.EXTENDED_CHECK);

    assertThat(first).hasSize(7);
    assertThat(second).hasSize(8).doesNotContainAnyElementsOf(first);
  }

  private static List<Long> hidden(ExerciseSpec exercise, Submission.Mode mode) {
    GradingJobPlanner plan =
        new GradingJobPlanner(new Submission(exercise, List.of(), mode), Acceptors.SECRET);
    return plan.job(List.of()).families().getFirst().hiddenSeeds();
  }

  private static Submission submission(String source, ScenarioFamilySpec... families) {
    ExerciseSpec plain = Acceptors.exercise(ExerciseSpec.Reveal.TRACE);
    return Acceptors.submission(Acceptors.with(plain, List.of(families), STEPS), source);
  }
}
