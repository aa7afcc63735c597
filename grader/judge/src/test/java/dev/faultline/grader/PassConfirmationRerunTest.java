package dev.faultline.grader;

import static dev.faultline.grader.SharedJudge.JUDGE;
import static dev.faultline.grader.process.ProcessFixtures.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.process.RecordingJail;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.adversary.fuzzer.Fuzzer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A pass in a reused runner must be confirmed in a fresh one. The pass of different code simulates
/// the report of a compromised runner.
@Tag("integration")
class PassConfirmationRerunTest {

  private static final UUID LEARNER = new UUID(0, 1);
  private static final Submission CORRECT = submission(Acceptors.CORRECT);
  private static final Submission WRONG =
      submission(Acceptors.CORRECT.replace("state = saved;", ""));

  private static Verdict pass;

  private boolean isDistrusted;

  @BeforeAll
  static void start() {

    JUDGE.grade(WRONG, Acceptors.SECRET, LEARNER, GradingProgressListener.NONE);
    pass = JUDGE.grade(CORRECT, Acceptors.SECRET, LEARNER, GradingProgressListener.NONE);
    assertThat(pass.verdict()).isEqualTo(Verdict.Kind.PASSED);
  }

  @Test
  void genuinePassIsConfirmed() {
    assertThat(JUDGE.recheck(CORRECT, Acceptors.SECRET, LEARNER, pass)).containsSame(pass);
    assertThat(compareWith(fresh(CORRECT))).containsSame(pass);
    assertThat(isDistrusted).isFalse();
  }

  @Test
  void freshVerdictReplacesForgedPass() {
    Verdict last = JUDGE.recheck(WRONG, Acceptors.SECRET, LEARNER, pass).orElseThrow();

    assertThat(last.verdict()).isEqualTo(Verdict.Kind.FAILED);
    assertThat(last.counterexample()).isNotNull();
    assertThat(last).isEqualTo(fresh(WRONG).withMillis(pass.millis()));
  }

  @Test
  void forgedPassStopsTheLearnersRunners() {
    UUID forger = new UUID(0, 2);
    RecordingJail processes = new RecordingJail();
    try (Judge judge = Judge.start(JudgeOptions.oneAtATime(), processes)) {
      await(() -> !processes.alive("runner").isEmpty());
      ProcessHandle used = processes.alive("runner").getFirst();
      judge.grade(CORRECT, Acceptors.SECRET, forger, GradingProgressListener.NONE);

      assertThat(judge.recheck(WRONG, Acceptors.SECRET, forger, pass)).isPresent();

      await(() -> !used.isAlive());
    }
  }

  @Test
  void passFromAFreshRunnerIsConfirmedWithoutAnotherRunner() {
    RecordingJail processes = new RecordingJail();
    Submission first = Acceptors.submission(Acceptors.CORRECT, Submission.Mode.SUBMIT);
    Submission second = Acceptors.submission("\n" + Acceptors.CORRECT, Submission.Mode.SUBMIT);
    try (Judge judge = Judge.start(SharedJudge.options().withPrestartedRunners(1), processes)) {
      await(() -> !processes.alive("runner").isEmpty());
      processes.refuse("runner");
      Verdict fresh = judge.grade(first, Acceptors.SECRET, LEARNER, GradingProgressListener.NONE);
      assertThat(judge.recheck(first, Acceptors.SECRET, LEARNER, fresh)).containsSame(fresh);
      assertThat(judge.recheck(second, Acceptors.SECRET, LEARNER, fresh))
          .as("other bytecode needs a runner")
          .isEmpty();
    }
  }

  @Test
  void differentStepCountKeepsPassButDistrustsRunners() {
    String slower = "state = saved; for (int i = 0; i < 10_000; i++) {}";
    Verdict other = fresh(submission(Acceptors.CORRECT.replace("state = saved;", slower)));

    assertThat(compareWith(other)).containsSame(pass);
    assertThat(isDistrusted).isTrue();
  }

  @Test
  void ignoresVerdictUnderAnotherSecret() {
    Verdict other = JUDGE.grade(WRONG, GradingSecret.PUBLIC, GradingProgressListener.NONE);
    assertThat(other.verdict()).isEqualTo(Verdict.Kind.FAILED);

    assertThat(compareWith(other)).containsSame(pass);
    assertThat(isDistrusted).isFalse();
  }

  @Test
  void internalErrorNeitherConfirmsNorRevokes() {
    Verdict inconclusive =
        new VerdictBuilder(CORRECT, Acceptors.SECRET, pass.engineVersion(), new GradingStageTimer())
            .inconclusive(Sentence.of("grader.ours.runner"));

    assertThat(compareWith(inconclusive)).isEmpty();
    assertThat(isDistrusted).isFalse();
  }

  private Optional<Verdict> compareWith(Verdict fresh) {
    return PassConfirmationRerun.outcome(pass, fresh, () -> isDistrusted = true);
  }

  private static Verdict fresh(Submission submission) {
    return SharedJudge.inFreshRunner(submission);
  }

  private static Submission submission(String source) {
    List<ScenarioFamilySpec> families =
        List.of(
            new ScenarioFamilySpec("calm", 1, 4, 75),
            ScenarioFamilySpec.fuzzed(2 * Fuzzer.EVENTS, 25));
    ExerciseSpec plain = Acceptors.exercise(ExerciseSpec.Reveal.TRACE);
    return Acceptors.submission(Acceptors.with(plain, families, 50_000_000), source);
  }
}
