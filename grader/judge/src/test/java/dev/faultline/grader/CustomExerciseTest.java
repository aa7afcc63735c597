package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.custom.SpecDescription;
import dev.faultline.grader.compile.SourceDiagnostic;
import dev.faultline.sim.Property;
import dev.faultline.sim.Sentence;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Grades solutions of a custom exercise in real compilers and runners.
@Tag("integration")
class CustomExerciseTest {
  private static final CustomSources SOURCES = CustomCounter.sources(CustomCounter.SPEC);

  @Test
  void runnerDescribesTheSpec() throws Exception {
    SpecDescription description = SharedJudge.JUDGE.describe(SOURCES);

    assertThat(description.nodes()).containsExactly("server", "client1", "client2");
    assertThat(description.scenarios())
        .extracting(SpecDescription.Family::id)
        .containsExactly("no-faults", "lossy", "crashes");
    assertThat(description.properties())
        .extracting(Property::id)
        .containsExactly("counted-once", "answered");
    assertThat(SpecDescription.decode(description.encode())).isEqualTo(description);
  }

  @Test
  void correctSolutionHasTheSameRunsInAnyPackageAndRunner() {
    Verdict warm = CustomCounter.grade(SOURCES, CustomCounter.REFERENCE);
    Verdict fresh =
        SharedJudge.inFreshRunner(
            CustomCounter.submission(SOURCES, "package my.work; " + CustomCounter.REFERENCE));

    assertThat(warm.verdict())
        .as("%s %s", warm.says(), warm.compile())
        .isEqualTo(Verdict.Kind.PASSED);
    assertThat(fresh.digest()).isEqualTo(warm.digest());
    assertThat(fresh.unexecuted()).isEmpty();
    assertThat(fresh.engineVersion()).isEqualTo(SOURCES.engineVersion());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          !results.containsKey(call) | true                                       | lossy     | No order of the operations
          context.disk().sync();     | ;                                          | crashes   | No order of the operations
          // REQUEST                 | if (results.containsKey(call)) return;     | lossy     | had no reply to Add
          // REQUEST                 | if (results.size() >= 100) return;         | storm     | had no reply to Add
          // REQUEST                 | while (total >= 0) {}                      | no-faults | Step limit exceeded
          // REQUEST                 | context.reply(call, new Add(1));           | no-faults | this request needs Total (MyCounter.java:19)
          // REQUEST                 | context.emit(new Total(1));                | no-faults | not one of its outputs
          // REQUEST                 | context.emit(new Note(null));              | no-faults | contains null
          // REQUEST                 | context.emit(new Note(new Entry(call, 1))); | no-faults | its own type Entry
          """)
  void wrongSolutionFailsWithARun(String old, String replacement, String family, String message) {
    Verdict verdict =
        CustomCounter.grade(
            SOURCES, CustomCounter.replace(CustomCounter.REFERENCE, old, replacement));

    assertThat(CustomCounter.message(verdict)).contains(message);
    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.FAILED);
    assertThat(Objects.requireNonNull(verdict.counterexample()).family()).isEqualTo(family);
  }

  @Test
  void learnerCannotNameTheSpecOrJoinItsApi() {
    assertThat(CustomCounter.grade(SOURCES, CustomCounter.onRequest("new Spec();")).compile())
        .singleElement()
        .satisfies(it -> assertThat(it.code()).contains("cant.resolve"));
    assertThat(CustomCounter.grade(SOURCES, "package api; " + CustomCounter.REFERENCE).compile())
        .extracting(Verdict.CompileMessage::code)
        .containsExactly("source.package");
  }

  @Test
  void learnerClassNamedSpecDoesNotReplaceTheSpec() {
    String solution =
        CustomCounter.onRequest("total = Spec.zero();")
            + "class Spec { static int zero() { return 0; } }";

    assertThat(CustomCounter.grade(SOURCES, solution).reason()).isEqualTo(Verdict.Reason.PROPERTY);
  }

  @Test
  void specAndReferenceUseNeitherTheLearnersBudgetNorOutput() {
    String busy =
        "exercise.invariant(\"busy\", Total.class, (e, h) -> { for (int i = 0; i < 50; i++) System.out.println(i); });";
    CustomSources noisy =
        CustomCounter.sources(
            CustomCounter.API,
            CustomCounter.defining(busy).spec().text(),
            CustomCounter.onRequest("System.out.println(1);"));
    String wrong = CustomCounter.onRequest("total = 0;");

    Verdict verdict = CustomCounter.grade(noisy, wrong);

    assertThat(verdict.output()).isNull();
    assertThat(verdict.steps()).isEqualTo(CustomCounter.grade(SOURCES, wrong).steps());
  }

  @Test
  void specThatThrowsGivesNoVerdictAndNamesItsLine() {
    Verdict verdict =
        CustomCounter.grade(
            CustomCounter.defining(
                "exercise.invariant(\"x\", Total.class, (e, h) -> { throw new IllegalStateException(\"secret\"); });"),
            CustomCounter.onRequest(""));

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.INCONCLUSIVE);
    assertThat(CustomCounter.message(verdict))
        .contains("Spec.java:" + CustomCounter.DEFINE_LINE, "IllegalStateException")
        .doesNotContain("secret");
    Verdict passed = CustomCounter.grade(SOURCES, CustomCounter.REFERENCE);
    assertThat(ExtendedFuzzCheck.outcome(passed, verdict))
        .as("in an extended check")
        .contains(verdict);
  }

  @Test
  void undecidedFamilyIsNoPassButHidesNoFailure() {
    CustomSources undecided =
        CustomCounter.defining(
            """
            exercise.isolation("x", Isolation.SERIALIZABLE, Add.class,
                (add, statements) -> statements.append("key", 7), Total.class, total -> List.of());
            """);
    String neverSyncs =
        CustomCounter.replace(CustomCounter.REFERENCE, "context.disk().sync();", "");

    Verdict right = CustomCounter.grade(undecided, CustomCounter.REFERENCE);
    Verdict wrong = CustomCounter.grade(undecided, neverSyncs);

    assertThat(right.says().key()).isEqualTo(InvalidSpecException.VERDICT_KEY);
    assertThat(CustomCounter.message(right)).contains("needs unique values, but 7");
    assertThat(wrong.verdict()).isEqualTo(Verdict.Kind.FAILED);
    assertThat(wrong.families().getFirst().passed()).isFalse();
    assertThat(wrong.firstFailure().orElseThrow().property()).isEqualTo("counted-once");
  }

  @Test
  void impossibleRunFailsOnlyTheReference() {
    CustomSources impossible = CustomCounter.defining("exercise.messageBudget(\"silent\", 0);");

    assertThat(CustomCounter.grade(impossible, CustomCounter.REFERENCE).reason())
        .isEqualTo(Verdict.Reason.QUALITY);
    assertThat(CustomCounter.message(CustomCounter.grade(impossible, CustomCounter.onRequest(""))))
        .contains("does not count against you", "reference solution fails");
  }

  @Test
  void learnersMessagesDoNotExhaustTheSpecsBudget() {
    CustomSources echo =
        CustomCounter.defining(
            "exercise.nodes(\"echo\", 1, () -> new Node() { public void onMessage(NodeId from, Payload m, NodeContext c) { c.send(from, m); } });");
    String flood =
        CustomCounter.onRequest(
            "for (int i = 0; i < 3500; i++) context.send(new NodeId(3), operation);");
    Submission all = CustomCounter.submission(echo, flood);

    Verdict verdict =
        SharedJudge.JUDGE
            .gradeUnder(
                List.of(Acceptors.SECRET),
                new Submission(all.exercise().upTo(1), all.files(), Submission.Mode.RUN))
            .getFirst();

    assertThat(verdict.verdict()).as(CustomCounter.message(verdict)).isEqualTo(Verdict.Kind.PASSED);
  }

  @Test
  void warmupExercisePasses() {
    Verdict verdict = SharedJudge.inWarmRunner(CustomWarmupExercise.submission());

    assertThat(verdict.verdict()).as("%s", verdict).isEqualTo(Verdict.Kind.PASSED);
  }

  @Test
  void compilerTimeoutOnTheSpecIsRetried() {
    VerdictBuilder builder =
        new VerdictBuilder(
            CustomCounter.submission(SOURCES, ""), Acceptors.SECRET, 1, new GradingStageTimer());

    Verdict verdict =
        builder.specFailed(
            SourceDiagnostic.error("Spec.java", 0, Sentence.of("grader.source.too-slow", 3)));

    assertThat(Judge.isProcessFailure(verdict)).isTrue();
  }
}
