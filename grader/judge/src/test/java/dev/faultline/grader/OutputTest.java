package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.commit.api.Decision;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a strategy prints is shown with its verdict, unless a hidden run printed it.
@Tag("slow")
class OutputTest {
  private static final String START = "public void start(Context context) {";

  @Test
  void passShowsTheFirstVisibleRunAndHasTheSameRunsAsWithoutPrinting() {
    Verdict silent = grade(Acceptors.CORRECT);
    Verdict printing = grade(onStart("System.out.print(1); System.err.printf(\"%s%n\", 'a');"));

    assertThat(silent.output()).isNull();
    assertThat(printing.verdict()).isEqualTo(Verdict.Kind.PASSED);
    assertThat(printing.digest()).isEqualTo(silent.digest());
    assertThat(output(printing).family()).isEqualTo("calm");
    assertThat(output(printing).ofCounterexample()).isFalse();
    assertThat(output(printing).text()).matches("(1a\n){3,5}");
  }

  @Test
  void printingAndLoggingMoreThanTheBudgetPasses() {
    Verdict verdict =
        grade(
            onStart(
                """
                var big = new java.util.TreeMap<>(java.util.Map.of(1, java.util.Collections.nCopies(3_000, 7)));
                context.log("" + big);
                IO.println(big);
                """));

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.PASSED);
    assertThat(output(verdict).text()).endsWith("7, 7]}\n");
  }

  @Test
  void failureShowsWhatTheShrunkRunPrinted() {
    Verdict verdict =
        grade(Acceptors.acceptor("", "System.out.println(\"before\"); throw new Error();"));

    assertThat(output(verdict).ofCounterexample()).isTrue();
    assertThat(output(verdict).text()).isEqualTo("before\n");
  }

  @Test
  void hiddenRunsThatPassRevealNothing() {
    ExerciseSpec hidden =
        Acceptors.with(
            Acceptors.exercise(ExerciseSpec.Reveal.TRACE),
            List.of(new ScenarioFamilySpec("calm", 0, 5, 100)),
            200_000);

    Verdict verdict = grade(hidden, onStart("System.out.println(context.nodeCount());"));

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.PASSED);
    assertThat(verdict.output()).isNull();
  }

  @Test
  void withheldFailureRevealsNothing() {
    ExerciseSpec withheld =
        Acceptors.with(
            Acceptors.exercise(ExerciseSpec.Reveal.PROPERTY),
            List.of(new ScenarioFamilySpec("calm", 0, 5, 100)),
            200_000);

    Verdict verdict =
        grade(withheld, Acceptors.acceptor("", "IO.println(prepare); throw new Error();"));

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.FAILED);
    assertThat(verdict.output()).isNull();
  }

  @Test
  void floodKeepsItsStartAndEndWithoutControlCharacters() {
    Verdict verdict =
        grade(
            Acceptors.acceptor(
                "",
                "System.out.print(\"first\\033[2J\\ud800\" + \"字\".repeat(50_000) + \"last\");"
                    + " throw new Error();"));

    assertThat(output(verdict).text())
        .startsWith("first\uFFFD[2J\uFFFD字")
        .contains("\n[… 42014 …]\n")
        .endsWith("字last")
        .hasSizeLessThan(8_100);
  }

  /// Otherwise a `HashMap` with such keys is iterated in a different order in each process.
  @Test
  void enumsOfTheApiAndTheJdkHashByName() {
    List<Enum<?>> constants = List.of(Decision.COMMIT, TimeUnit.SECONDS);
    for (Enum<?> constant : constants) {
      String name = constant.getDeclaringClass().getName() + "." + constant.name();

      Verdict verdict = grade(onStart("IO.println(" + name + ".hashCode());"));

      assertThat(output(verdict).text()).startsWith(name.hashCode() + "\n");
    }
  }

  private static String onStart(String statements) {
    return Acceptors.CORRECT.replace(START, START + statements);
  }

  private static Verdict.Output output(Verdict verdict) {
    return Objects.requireNonNull(verdict.output(), verdict::toString);
  }

  private static Verdict grade(String source) {
    return grade(Acceptors.exercise(ExerciseSpec.Reveal.TRACE), source);
  }

  private static Verdict grade(ExerciseSpec exercise, String source) {
    return SharedJudge.inWarmRunner(Acceptors.submission(exercise, source));
  }
}
