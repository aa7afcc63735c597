package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.compile.CompileReply;
import dev.faultline.grader.process.ProcessFixtures;
import dev.faultline.grader.process.RecordingJail;
import dev.faultline.runner.DebugRequest;
import dev.faultline.runner.SingleRunRequest;
import dev.faultline.runner.debug.RecordedCall;
import dev.faultline.runner.question.Question;
import dev.faultline.runner.question.QuestionFocus;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Operation;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.replay.ReplayableRun;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Generates questions in a real runner, and checks their keys against the debugger's replays.
@Tag("integration")
class QuestionGenerationTest {
  private static final UUID LEARNER = new UUID(2, 0);
  private static final Submission CORRECT =
      Acceptors.submission(
          Acceptors.with(
              Acceptors.exercise(ExerciseSpec.Reveal.TRACE),
              List.of(
                  new ScenarioFamilySpec("crash", 12, 8, 50),
                  new ScenarioFamilySpec("lossy", 0, 20, 50)),
              200_000),
          Acceptors.CORRECT);

  @Test
  void seedDeterminesTheQuestions() {
    assertThat(generate(CORRECT, 1))
        .isEqualTo(generate(CORRECT, 1))
        .isNotEqualTo(generate(CORRECT, 2));
  }

  @Test
  void keysAgreeWithSeparatelyCompiledCode() {
    DebugResult.Questions check = generate(CORRECT, 1);

    assertThat(check.questions())
        .hasSize(Question.PER_CHECK)
        .extracting(Question::kind)
        .contains(
            Question.Kind.ACTIONS,
            Question.Kind.CRASH,
            Question.Kind.DIAGNOSE,
            Question.Kind.GUARANTEE);
    for (Question question : check.questions()) {
      SourceMutation mutation = check.mutations().get(check.questions().indexOf(question));
      DebugResult.Replayed replayed =
          replay(question, mutation == null ? CORRECT.files() : mutation.applyTo(CORRECT.files()));
      RecordedCall call =
          replayed
              .recording()
              .calls()
              .get(question.replay().call() - replayed.recording().firstCall());
      String key = String.join("\n", question.options().get(question.key()));
      assertThat(question.options()).hasSize(Question.OPTIONS).doesNotHaveDuplicates();
      assertThat(call.text()).isEqualTo(question.situation().call());
      switch (question.kind()) {
        case ACTIONS -> assertThat(key.lines()).hasSize(call.origins().size());
        case FIELDS, EFFECTS ->
            assertThat(key.contains("state = ")).isEqualTo(call.changes().containsKey("state"));
        case CRASH -> assertThat(key).isEqualTo("state = " + call.changes().get("state"));
        case GUARANTEE ->
            assertThat(key)
                .isEqualTo("property." + ((RunOutcome.Broken) replayed.run().outcome()).property());
        case DIAGNOSE ->
            assertThat(((RunOutcome.Broken) replayed.run().outcome()).says())
                .isEqualTo(question.replay().failure());
      }
    }
  }

  @Test
  void explanationsQuoteLinesThatTheCallExecutesAndChangeItsEffects() {
    List<String> source = Acceptors.CORRECT.lines().toList();

    for (Question question : generate(CORRECT, 1).questions()) {
      Question.Explanation why = Objects.requireNonNull(question.explanation());
      assertThat(why.reasons())
          .isNotEmpty()
          .allSatisfy(it -> {
            int line = Integer.parseInt(it.mutation().getFirst());
            assertThat(source.get(line - 1)).contains(it.mutation().get(1));
            assertThat(it.removed()).isNotEqualTo(it.added());
            assertThat(why.lines().contains(line)).isEqualTo(question.mutation().isEmpty());
          });
    }
  }

  @Test
  void newCodeIsKeptAmongTooManyMutationsWhateverItsLayout() {
    String code = "class A { void f() { " + "g(1, 2);".repeat(700) + "\nsnapshot(); } }";

    MutantSchema schema =
        MutantSchema.of("A", List.of(new SourceFile("A.java", code)), "g(1,\n2);");

    assertThat(schema.focus(List.of()).sites())
        .filteredOn(QuestionFocus.Site::isNew)
        .extracting(QuestionFocus.Site::location)
        .containsExactly(2);
  }

  @Test
  void plansAreThoseOfTheVisibleRuns() {
    List<List<Operation>> visible =
        GradingSecret.PUBLIC.seeds("paxos/acceptor", "1", "crash", 12).stream()
            .map(it -> Engines.named("consensus").plan("acceptor", "crash", it).operations())
            .toList();

    assertThat(generate(CORRECT, 3).questions())
        .isNotEmpty()
        .allMatch(
            it -> visible.contains(ReplayableRun.decode(it.replay().run()).plan().operations()));
  }

  @Test
  void unusedStateIsNotShown() {
    String members =
"""
static class Link { Link next; Link(int n) { next = n == 0 ? null : new Link(n - 1); } }
Link junkChain = new Link(60); int[] junk = new int[200]; String junkText = "…".repeat(500);
"""
            + IntStream.range(0, 450)
                .mapToObj(i -> "int junk" + i + ";")
                .collect(Collectors.joining());

    assertThat(generate(padded(members, ""), 1).questions())
        .hasSize(Question.PER_CHECK)
        .allSatisfy(it ->
            assertThat(it.situation().fields()).singleElement().asString().startsWith("state = "));
  }

  @Test
  void largeStateIsShortenedToWhatTheCallReads() {
    String members =
"""
long[][] counts = new long[2][200]; StringBuilder text = new StringBuilder("x".repeat(400));
java.util.Map<Integer, Integer> table = new java.util.HashMap<>();
{ for (int i = 0; i < 99; i++) table.put(i, -i); }
""";
    String use = "counts[1][150] += table.get(77); text.append('y');";

    assertThat(generate(padded(members, use), 1).questions())
        .hasSize(Question.PER_CHECK)
        .filteredOn(it -> it.situation().call().startsWith("on"))
        .isNotEmpty()
        .allSatisfy(it -> {
          assertThat(it.situation().fields().toString())
              .contains("table.get(77) → -77", "counts[1][150] → ");
          assertThat(it.kind())
              .as("a key must not miss a hidden change")
              .isIn(Question.Kind.ACTIONS, Question.Kind.GUARANTEE, Question.Kind.DIAGNOSE);
        });
  }

  @Test
  void codeOnOneLineWithManyApiCallsYieldsQuestions() {
    String source =
        padded("", "for (int i = 0; i < 30; i++) { var unused = context.disk().get(\"k\" + i); }")
            .files()
            .getFirst()
            .text();

    assertThat(
            generate(Acceptors.submission(CORRECT.exercise(), source.replace('\n', ' ')), 1)
                .questions())
        .hasSize(Question.PER_CHECK);
  }

  @Test
  void practisedQuestionsAreAvoidedButCannotBeUsedUp() {
    Submission shifted = padded("\n\n", "");
    List<Long> practised = new ArrayList<>();
    List<Long> repeats = new ArrayList<>();
    for (int round = 0; round < 5; round++) {
      List<Long> asked =
          generate(round == 0 ? shifted : CORRECT, 1, practised).questions().stream()
              .map(Question::fingerprint)
              .toList();
      assertThat(asked).hasSize(Question.PER_CHECK);
      repeats.add(asked.stream().filter(practised::contains).count());
      practised.addAll(asked);
    }

    assertThat(repeats).startsWith(0L, 0L);
    assertThat(repeats.getLast()).isPositive();
  }

  @Test
  void codeThatDoesNothingYieldsNoQuestions() {
    assertThat(
            generate(Acceptors.submission(CORRECT.exercise(), Acceptors.acceptor("", "")), 1)
                .questions())
        .isEmpty();
  }

  @Test
  void schemaCompilesWithBindingsBlankVariablesAndSeveralFiles() throws InterruptedException {
    List<SourceFile> files =
        List.of(
            new SourceFile("MyAcceptor.java", Acceptors.acceptor("", "new Helper().f(from);")),
            new SourceFile(
                "Helper.java",
                """
                class Helper {
                  final int limit; int n;
                  Helper() { super(); limit = 1; }
                  int f(Object o) {
                    int x;
                    if (!(o instanceof String s) || s.isEmpty()) return 0;
                    if (n > limit) x = 1; else x = 2;
                    for (n = 0; n < x; n++) { if (n == 1) n++;else n--;n++;n++; }
                    switch (x) { case 1 -> n++; default -> f(n > 0 ? s : null); }
                    List.of(s).forEach(it -> { f(it); });
                    return switch (x) { case 1 -> f(s); default -> n++; };
                  }
                }
                """
                    .replace("List", "java.util.List")),
            new SourceFile("Unused.java", "class Unused { void f() { f(); } }"));

    MutantSchema schema = MutantSchema.of("MyAcceptor", files, "");

    assertThat(schema.mutations())
        .hasSizeGreaterThan(12)
        .extracting(SourceMutation::file)
        .containsOnly(0, 1);
    assertThat(
            SharedJudge.JUDGE.compile(
                new Submission(CORRECT.exercise(), schema.sources(), Submission.Mode.RUN)))
        .isInstanceOf(CompileReply.Compiled.class);
  }

  @Test
  void verdictDoesNotWaitForChecksThatAreCompiling() {
    // Type inference takes exponential time, so javac never finishes this.
    String nested = "java.util.Optional.of(true ? ".repeat(30) + "1" + " : null)".repeat(30);
    Submission endless =
        Acceptors.submission(CORRECT.exercise(), Acceptors.acceptor("", "var o = " + nested + ";"));
    RecordingJail jail = new RecordingJail();
    JudgeOptions options =
        SharedJudge.options()
            .withPrestartedRunners(1)
            .withCompileLimit(ProcessFixtures.HANG_TIMEOUT);

    try (Judge judge = Judge.start(options, jail)) {
      Runnable check =
          () -> judge.debug(endless, DebugRequest.questions(1, QuestionFocus.NONE), LEARNER);
      List<Thread> checks =
          Stream.of(check, check).map(Thread.ofPlatform().daemon()::start).toList();
      ProcessFixtures.await(() ->
          checks.stream()
              .anyMatch(it -> Arrays.toString(it.getStackTrace()).contains("ChildProcess.within")));

      Verdict verdict = judge.grade(CORRECT, Acceptors.SECRET, GradingProgressListener.NONE);

      assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.PASSED);
      assertThat(checks).allMatch(Thread::isAlive);
      assertThat(jail.alive("compiler")).hasSize(2);
      checks.forEach(Thread::interrupt);
    }
  }

  private static DebugResult.Questions generate(Submission submission, long seed) {
    return generate(submission, seed, List.of());
  }

  private static DebugResult.Questions generate(
      Submission submission, long seed, List<Long> practised) {
    return (DebugResult.Questions)
        SharedJudge.JUDGE.debug(
            submission,
            DebugRequest.questions(seed, new QuestionFocus(practised, "", List.of())),
            LEARNER);
  }

  /// The correct acceptor with more `members`, and `statements` at the start of both message
  /// handlers.
  private static Submission padded(String members, String statements) {
    return Acceptors.submission(
        CORRECT.exercise(),
        Acceptors.CORRECT
            .replace("private State state", members + "private State state")
            .replace("if (!", statements + "if (!"));
  }

  private static DebugResult.Replayed replay(Question question, List<SourceFile> files) {
    Question.Replay replay = question.replay();
    DebugRequest request =
        new DebugRequest(
            Optional.of(new SingleRunRequest(replay.run(), "", replay.maxEvents())),
            "",
            DebugRequest.Anchor.CALL,
            replay.call());
    return (DebugResult.Replayed)
        SharedJudge.JUDGE.debug(
            new Submission(CORRECT.exercise(), files, Submission.Mode.RUN), request, LEARNER);
  }
}
