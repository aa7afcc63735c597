package dev.faultline.grader;

import static dev.faultline.grader.SharedJudge.JUDGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.engine.consensus.api.Acceptor;
import dev.faultline.grader.compile.Compiled;
import dev.faultline.grader.process.JailStatus;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Property;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.metering.StrategyLoader;
import dev.faultline.sim.replay.ReplayableRun;
import dev.faultline.sim.trace.TraceJson;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Whole submissions, through real processes.
@Tag("slow")
class JudgeTest {

  @Test
  void correctStrategyPasses() {
    Verdict verdict = submit(Acceptors.CORRECT);

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.PASSED);
    assertThat(verdict.reason()).isEqualTo(Verdict.Reason.NONE);
    assertThat(verdict.score()).isEqualTo(100);
    assertThat(verdict.compile()).isEmpty();
    assertThat(verdict.counterexample()).isNull();
    assertThat(verdict.says()).isEqualTo(Sentence.of("grader.passed"));
    assertThat(verdict.families())
        .extracting(Verdict.FamilyResult::id)
        .containsExactly("calm", "crash", "lossy");
    assertThat(verdict.families()).allMatch(Verdict.FamilyResult::hidden);
    assertThat(verdict.steps().used()).isPositive().isLessThan(verdict.steps().budget() / 2);
  }

  @Test
  void twoProcessesGiveTheSameDigestAndSteps() {
    Verdict one = submit(Acceptors.CORRECT);
    Verdict other =
        SharedJudge.inFreshRunner(Acceptors.submission(Acceptors.CORRECT, Submission.Mode.SUBMIT));

    assertThat(other.digest()).isEqualTo(one.digest()).hasSize(64);
    assertThat(other.steps()).isEqualTo(one.steps());
    assertThat(other.codeHash()).isEqualTo(one.codeHash());
  }

  @Test
  void anotherSecretGivesOtherRuns() {
    Verdict verdict =
        JUDGE.grade(
            Acceptors.submission(Acceptors.CORRECT, Submission.Mode.SUBMIT),
            GradingSecret.ofHex("ff".repeat(32)),
            GradingProgressListener.NONE);

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.PASSED);
    assertThat(verdict.digest()).isNotEqualTo(submit(Acceptors.CORRECT).digest());
  }

  @Test
  void wrongStrategyFailsWithCounterexample() {
    Verdict verdict = submit(Acceptors.WRONG);

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.FAILED);
    assertThat(verdict.reason()).isEqualTo(Verdict.Reason.PROPERTY);
    assertThat(verdict.score()).isZero();
    Verdict.FamilyResult calm = verdict.families().getFirst();
    assertThat(calm.kind()).isEqualTo(Property.Kind.SAFETY);
    assertThat(calm.property()).isEqualTo("promise-kept");
    assertThat(calm.hidden()).isFalse();
    assertThat(verdict.says()).isEqualTo(calm.says());
    assertThat(verdict.counterexample())
        .isNotNull()
        .returns("calm", Verdict.Counterexample::family)
        .satisfies(example ->
            assertThat(example.traceJson())
                .startsWith("{\"format\":1,\"engine\":\"consensus\"")
                .doesNotContain("seed"));
    assertThat(VerdictMessageRenderer.of("consensus", Locale.ENGLISH).render(verdict.says()))
        .contains("promised ballot");
  }

  @Test
  void counterexampleIsMinimalAndReplayable() throws ReflectiveOperationException {
    String noRecovery = Acceptors.CORRECT.replace("state = saved;", "");
    Verdict verdict = submit(noRecovery);

    String json = Objects.requireNonNull(verdict.counterexample()).traceJson();
    assertThat(json).contains("\"minimal\":true");
    assertThat(verdict.says())
        .as("the message describes the run that is shown")
        .isEqualTo(verdict.counterexample().says());
    ReplayableRun replay =
        ReplayableRun.decode(json.replaceAll("(?s).*\"replay\":\"([^\"]*)\".*", "$1"));
    assertThat(replay.plan().operations()).hasSize(2);
    assertThat(replay.plan().faults().faults()).hasSizeLessThan(3);
    RunResult again =
        Engines.named("consensus")
            .run(replay.spec(), strategy(noRecovery), new RunOptions(200_000, true));
    assertThat(TraceJson.write(Objects.requireNonNull(again.trace())))
        .isEqualTo(json.replaceAll(",\n\"minimal\".*", "}"));
  }

  @Test
  void scoreSumsPassedFamilies() {
    String noRecovery = Acceptors.CORRECT.replace("state = saved;", "");

    Verdict verdict = submit(noRecovery);

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.FAILED);
    assertThat(verdict.score()).isEqualTo(70);
    assertThat(verdict.families())
        .extracting(Verdict.FamilyResult::passed)
        .containsExactly(true, false, true);
  }

  @Test
  void runModeExecutesOnlyVisibleRuns() {
    List<String> events = new ArrayList<>();
    Verdict verdict =
        JUDGE.grade(
            Acceptors.submission(Acceptors.CORRECT, Submission.Mode.RUN),
            Acceptors.SECRET,
            new GradingProgressListener() {
              @Override
              public void compiled() {
                events.add("compiled");
              }

              @Override
              public void family(Verdict.FamilyResult result) {
                events.add(result.id() + " " + result.runs());
              }
            });

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.PASSED);
    assertThat(verdict.says()).isEqualTo(Sentence.of("grader.passed.run"));
    assertThat(verdict.families()).noneMatch(Verdict.FamilyResult::hidden);
    assertThat(events).containsExactly("compiled", "calm 3", "crash 2");
  }

  @Test
  void hiddenFailureRevealsOnlyPropertyIfConfigured() {
    ExerciseSpec spec = Acceptors.exercise(ExerciseSpec.Reveal.PROPERTY);
    ExerciseSpec hidden =
        Acceptors.with(spec, List.of(new ScenarioFamilySpec("calm", 0, 5, 1)), spec.stepBudget());

    Verdict verdict = submit(hidden, Acceptors.WRONG);

    assertThat(verdict.counterexample()).isNull();
    assertThat(verdict.says()).isEqualTo(Sentence.of("grader.hidden", "@property.promise-kept"));
    assertThat(VerdictMessageRenderer.of("consensus", Locale.CHINESE).render(verdict.says()))
        .startsWith("一次隐藏的运行违反了：")
        .doesNotContain("property");
  }

  @Test
  void visibleFailureIsShownEvenWhenAHiddenOneCameFirst() {
    ExerciseSpec spec = Acceptors.exercise(ExerciseSpec.Reveal.PROPERTY);
    List<ScenarioFamilySpec> families =
        List.of(new ScenarioFamilySpec("calm", 0, 5, 1), new ScenarioFamilySpec("duel", 2, 0, 1));

    Verdict verdict = submit(Acceptors.with(spec, families, spec.stepBudget()), Acceptors.WRONG);

    assertThat(verdict.counterexample())
        .isNotNull()
        .returns("duel", Verdict.Counterexample::family);
  }

  @Test
  void unknownRoleIsNamedInTheError() {
    ExerciseSpec spec = Acceptors.exercise(ExerciseSpec.Reveal.TRACE);
    ExerciseSpec wrong =
        new ExerciseSpec(
            spec.id(),
            "1",
            "consensus",
            "learner",
            "MyAcceptor",
            spec.families(),
            1,
            spec.reveal());

    assertThatThrownBy(() -> submit(wrong, Acceptors.CORRECT))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(
            "engine consensus has no role 'learner'; it has [acceptor, node, replica, key-replica]");
  }

  @Test
  @Tag("integration")
  void gradesCorrectlyAfterWarmup() {
    Submission correct = Acceptors.submission(Acceptors.CORRECT, Submission.Mode.SUBMIT);
    try (Judge judge = Judge.start(SharedJudge.options())) {
      judge.warmUpFor(correct.exercise(), List.of(new SourceFile("Starter.java", Acceptors.WRONG)));

      for (int i = 0; i < 4; i++) {
        assertThat(judge.grade(correct, Acceptors.SECRET, GradingProgressListener.NONE).verdict())
            .isEqualTo(Verdict.Kind.PASSED);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("dev.faultline.grader.GradingJobExecutorTest#sources")
  @Tag("integration")
  void batchVerdictsMatchIndividualOnes(String source) {
    // 110 secrets fill more than one job. A strategy that cannot be loaded costs a JVM per secret.
    boolean isCostly = source.equals(Acceptors.UNLOADABLE);
    int count = isCostly && !Boolean.getBoolean("faultline.full") ? 2 : 110;
    List<GradingSecret> secrets = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      secrets.add(GradingSecret.ofHex("%064x".formatted(i)));
    }
    Submission submission = Acceptors.submission(source, Submission.Mode.SUBMIT);

    List<Verdict> batch = JUDGE.gradeUnder(secrets, submission);

    assertThat(batch).hasSize(count);
    for (int i : IntStream.of(0, 1, 99, 100, 109).limit(count).toArray()) {
      Verdict alone = SharedJudge.inWarmRunner(submission, secrets.get(i));
      assertThat(batch.get(i))
          .usingRecursiveComparison()
          .ignoringFields("millis", "counterexample", "unexecuted", "says", "families.says")
          .isEqualTo(alone);
    }
  }

  @Test
  @EnabledOnOs(
      value = OS.LINUX,
      architectures = {"amd64", "aarch64"},
      disabledReason = "the jail needs Linux on x86-64 or arm64")
  void allJailLayersAreActive() throws Exception {
    SharedJudge.requireJail();

    JailStatus status = JUDGE.jailStatus();
    assertThat(status.missing()).isEmpty();
    assertThat(status.isComplete()).isTrue();
    assertThat(status.active())
        .extracting(name -> name.replaceFirst(" \\(ABI \\d+\\)", ""))
        .containsExactly("rlimits", "no-new-privileges", "landlock", "seccomp", "outer landlock");
  }

  /// `source`, to be run in this process.
  private static Strategy strategy(String source) throws ReflectiveOperationException {
    Map<String, byte[]> classes = new LinkedHashMap<>();
    Compiled.unverified("MyAcceptor", Acceptor.class, source)
        .forEach(file -> classes.put(file.name(), file.bytes()));
    Constructor<?> constructor =
        new StrategyLoader(classes).loadClass("MyAcceptor").getConstructor();
    return () -> {
      try {
        return constructor.newInstance();
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    };
  }

  private static Verdict submit(String source) {
    return submit(Acceptors.exercise(ExerciseSpec.Reveal.TRACE), source);
  }

  private static Verdict submit(ExerciseSpec exercise, String source) {
    return SharedJudge.inWarmRunner(Acceptors.submission(exercise, source));
  }
}
