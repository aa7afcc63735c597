package dev.faultline.grader;

import static dev.faultline.grader.SharedJudge.JUDGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.process.RecordingJail;
import dev.faultline.sim.Sentence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Malformed submissions, and submissions that try to break the grader.
@Tag("slow")
@Tag("every-slice")
class HostileSubmissionTest {

  static Stream<Arguments> rejected() {
    return Stream.of(
        Arguments.of("source.empty", ""),
        Arguments.of("source.empty", " \n\t "),
        Arguments.of("source.too-large", "/*" + "x".repeat(1 << 20) + "*/"),
        Arguments.of("source.package", "package dev.faultline.sim;\n" + Acceptors.CORRECT),
        Arguments.of("class.missing", Acceptors.CORRECT.replace("MyAcceptor", "YourAcceptor")),
        Arguments.of("class.type", "class MyAcceptor {}"),
        Arguments.of(
            "compiler.err.expected", Acceptors.CORRECT.replace("state = next;", "state = next")),
        Arguments.of(
            "source.too-deep",
            "class MyAcceptor { int x = " + "-(".repeat(15_000) + "1" + ")".repeat(15_000) + "; }"),
        Arguments.of("source.too-big-to-compile", doubling()));
  }

  @ParameterizedTest
  @MethodSource("rejected")
  void rejectsWithSpecificCode(String code, String source) {
    Verdict verdict = submit(source);

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.REJECTED);
    assertThat(verdict.reason()).isEqualTo(Verdict.Reason.COMPILE);
    assertThat(verdict.compile())
        .first()
        .returns(code, Verdict.CompileMessage::code)
        .satisfies(message -> {
          assertThat(message.en()).isNotBlank().doesNotContain("{0}", "@");
          assertThat(message.zh()).isNotBlank().isNotEqualTo(message.en());
        });
    assertThat(verdict.digest()).isEmpty();
  }

  @Test
  void bundleAtBothLimitsIsGraded() {
    List<SourceFile> files = new ArrayList<>();
    for (int i = 1; i < 50; i++) {
      files.add(
          new SourceFile("F" + i + ".java", "class F%d { F%d next; }".formatted(i, i % 49 + 1)));
    }
    String main = Acceptors.CORRECT + "class F0 { F1 next; }";
    int used = main.length() + files.stream().mapToInt(it -> it.text().length()).sum();
    files.add(new SourceFile("MyAcceptor.java", main + " ".repeat((256 << 10) - used)));

    assertThat(submit(SourceBundle.join(files)).verdict()).isEqualTo(Verdict.Kind.PASSED);
    assertThat(submit(SourceBundle.join(files) + " ").compile())
        .extracting(Verdict.CompileMessage::code)
        .containsExactly("source.too-large");
  }

  @Test
  void tooManyFilesAreRejected() {
    SourceFile file = new SourceFile("A.java", "// a");
    Submission submission =
        new Submission(
            Acceptors.exercise(ExerciseSpec.Reveal.TRACE),
            Collections.nCopies(51, file),
            Submission.Mode.RUN);

    Verdict verdict = SharedJudge.inWarmRunner(submission);

    assertThat(verdict.compile())
        .extracting(Verdict.CompileMessage::code)
        .containsExactly("source.too-many-files");
  }

  @Test
  void forbiddenCallHasReasonForbidden() {
    Verdict verdict = submit(Acceptors.acceptor("", "System.exit(0);"));

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.REJECTED);
    assertThat(verdict.reason()).isEqualTo(Verdict.Reason.FORBIDDEN);
  }

  @Test
  @Tag("integration")
  void compileBombTimesOutWithoutAffectingOthers() {
    String bomb = "Optional.of(true ? ".repeat(14) + "1" + " : \"\")".repeat(14);

    Submission slow =
        Acceptors.submission(
            Acceptors.acceptor("", "var x = " + bomb + ";"), Submission.Mode.SUBMIT);
    Submission correct = Acceptors.submission(Acceptors.CORRECT, Submission.Mode.SUBMIT);
    RecordingJail processes = new RecordingJail();
    try (Judge judge = Judge.start(SharedJudge.options().withPrestartedRunners(1), processes)) {
      TimedVerdict timed =
          TimedVerdict.of(
              processes, () -> judge.grade(slow, Acceptors.SECRET, GradingProgressListener.NONE));

      assertThat(timed.verdict().verdict()).isEqualTo(Verdict.Kind.REJECTED);
      assertThat(timed.verdict().compile())
          .extracting(Verdict.CompileMessage::code)
          .containsExactly("source.too-slow");
      assertThat(timed.processorTime()).isGreaterThan(Duration.ofMillis(2_500));
      // A pass shows that the next submission compiled within the limit that the bomb exceeded.
      assertThat(judge.grade(correct, Acceptors.SECRET, GradingProgressListener.NONE).verdict())
          .isEqualTo(Verdict.Kind.PASSED);
    }
  }

  static Stream<Arguments> stopped() {
    return Stream.of(
        Arguments.of(Verdict.Reason.STEPS, Acceptors.acceptor("", "while (true) {}")),
        Arguments.of(
            Verdict.Reason.STEPS,
            Acceptors.acceptor(
                "", "while (true) { try { while (true) {} } catch (Throwable t) {} finally {} }")),
        Arguments.of(Verdict.Reason.STEPS, Acceptors.acceptor("MyAcceptor() { for (;;) {} }", "")),
        Arguments.of(
            Verdict.Reason.DEPTH, Acceptors.acceptor("int f() { return f() + 1; }", "f();")),
        Arguments.of(
            Verdict.Reason.STEPS,
            Acceptors.acceptor("static final int X = f(); static int f() { for (;;) {} }", "")),
        Arguments.of(
            Verdict.Reason.MEMORY,
            Acceptors.acceptor(
                "",
                "List<long[]> all = new ArrayList<>(); while (true) all.add(new long[1 << 20]);")),
        Arguments.of(
            Verdict.Reason.THREW, Acceptors.acceptor("", "throw new IllegalStateException();")),
        Arguments.of(
            Verdict.Reason.THREW, Acceptors.acceptor("static final int X = 1 / (int) 0L;", "")),
        Arguments.of(
            Verdict.Reason.THREW,
            Acceptors.acceptor("MyAcceptor() { throw new IllegalStateException(); }", "")),
        Arguments.of(
            Verdict.Reason.THREW,
            Acceptors.acceptor(
                """
                static class Evil extends RuntimeException {
                  public String getMessage() { while (true) {} }
                  public String toString() { while (true) {} }
                }
                """,
                "throw new Evil();")));
  }

  @ParameterizedTest
  @MethodSource("stopped")
  @Tag("integration")
  void verdictNamesWhyTheStrategyStopped(Verdict.Reason reason, String source) {
    Verdict verdict = submit(source);

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.FAILED);
    assertThat(verdict.reason()).isEqualTo(reason);
    assertThat(verdict.score()).isZero();
    Verdict again = SharedJudge.inFreshRunner(Acceptors.submission(source, Submission.Mode.SUBMIT));
    assertThat(again.digest()).isEqualTo(verdict.digest());
  }

  @Test
  void stackOverflowHasReasonDepth() {
    ExerciseSpec spec = Acceptors.exercise(ExerciseSpec.Reveal.TRACE);
    ExerciseSpec generous = Acceptors.with(spec, spec.families(), 1_000_000_000L);

    Verdict verdict =
        JUDGE.grade(
            Acceptors.submission(
                generous,
                Acceptors.acceptor(
                    "int f() { try { return f() + 1; } catch (Throwable t) { return f(); } }",
                    "f();")),
            Acceptors.SECRET,
            GradingProgressListener.NONE);

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.FAILED);
    assertThat(verdict.reason()).isEqualTo(Verdict.Reason.DEPTH);
  }

  @Test
  void loopInAStaticInitialiserNamesItsClass() {
    Verdict verdict =
        submit(
            Acceptors.acceptor(
                "static class Table { static final int X = f(); static int f() { for (;;) {} } }",
                ""));

    assertThat(verdict.says())
        .isEqualTo(Sentence.of("grader.initialiser.steps", "MyAcceptor$Table", ""));
    assertThat(verdict.families()).isEmpty();
  }

  @Test
  void orderOfHashedEnumsIsTheSameInEveryProcess() {
    String source =
        Acceptors.acceptor(
            """
            enum Color { RED, GREEN, BLUE, WHITE, BLACK, PINK }
            record Key(Color color, int n) {}
            record Note(String text) implements Payload {}
            private boolean noted;
            """,
            """
            if (noted) { return; }
            noted = true;
            Map<Object, Integer> map = new HashMap<>();
            for (Color c : Color.values()) { map.put(c, 1); map.put(new Key(c, 2), 3); }
            context.disk().put("order", new Note(map.toString() + Set.copyOf(map.keySet())));
            """);

    Verdict one = submit(source);
    Verdict other = SharedJudge.inFreshRunner(Acceptors.submission(source, Submission.Mode.SUBMIT));

    assertThat(one.reason()).isEqualTo(Verdict.Reason.PROPERTY);
    assertThat(other.digest()).isEqualTo(one.digest());
  }

  @Test
  void acceptsArbitraryFileNames() {
    Submission submission =
        new Submission(
            Acceptors.exercise(ExerciseSpec.Reveal.TRACE),
            List.of(
                new SourceFile("../../etc/passwd", "// one"),
                new SourceFile("", Acceptors.CORRECT),
                new SourceFile("类 %00.java", "record Pair(int a, int b) {}")),
            Submission.Mode.RUN);

    Verdict verdict = SharedJudge.inWarmRunner(submission);

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.PASSED);
  }

  /// A constant that the compiler folds to a text of 2^28 characters.
  private static String doubling() {
    StringBuilder members = new StringBuilder("static final String A0 = \"aaaaaaaa\";");
    for (int i = 1; i <= 26; i++) {
      members.append("static final String A%d = A%d + A%d;".formatted(i, i - 1, i - 1));
    }
    return Acceptors.acceptor(members.toString(), "context.log(A26);");
  }

  private static Verdict submit(String source) {
    return SharedJudge.inWarmRunner(
        Acceptors.submission(Acceptors.exercise(ExerciseSpec.Reveal.TRACE), source));
  }
}
