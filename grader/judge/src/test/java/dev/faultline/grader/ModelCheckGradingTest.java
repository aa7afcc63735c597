package dev.faultline.grader;

import static dev.faultline.grader.SharedJudge.JUDGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Exercises that include model checks.
@Tag("integration")
class ModelCheckGradingTest {

  private static final ScenarioFamilySpec ORDER =
      ScenarioFamilySpec.modelChecked("every-order", 25_000, 40);
  private static final ScenarioFamilySpec CRASH =
      ScenarioFamilySpec.modelChecked("every-crash", 25_000, 40);
  private static final ScenarioFamilySpec CALM = new ScenarioFamilySpec("calm", 1, 4, 20);

  private static final int SECRETS = Boolean.getBoolean("faultline.full") ? 5 : 2;

  /// Correct, except that it replies before it syncs.
  private static final String REPLIES_EARLY =
      Acceptors.CORRECT
          .replace("context.send(proposer, new Promise(prepare.ballot(), state.accepted()));", "")
          .replace(
              "save(new State(prepare.ballot()",
              "context.send(proposer, new Promise(prepare.ballot(), state.accepted()));"
                  + " save(new State(prepare.ballot()");

  @Test
  void correctSolutionPassesAndReportsStateCount() {
    Verdict verdict = submit(Acceptors.CORRECT, ORDER, CRASH, CALM);

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.PASSED);
    assertThat(verdict.score()).isEqualTo(100);
    assertThat(verdict.families().getFirst().says())
        .isEqualTo(Sentence.of("search.holds", "4,056"));
    assertThat(verdict.families())
        .extracting(Verdict.FamilyResult::search)
        .containsExactly(new Verdict.Search(4_056, true), new Verdict.Search(10_646, true), null);
    assertThat(verdict.says()).isEqualTo(Sentence.of("grader.passed"));
  }

  @Test
  void subclassOfLinkedHashMapIsSearchedExhaustively() {
    String source =
        Acceptors.CORRECT
            .replace("state = next;", "state = next; recent.put(next.promised(), next);")
            .replace(
                "private State state",
                """
                final java.util.Map<Ballot, State> recent = new java.util.LinkedHashMap<>() {
                  protected boolean removeEldestEntry(java.util.Map.Entry<Ballot, State> eldest) {
                    return size() > 1;
                  }
                };
                private State state
                """);

    Verdict verdict = submit(source, ORDER);

    assertThat(verdict.families().getFirst().says())
        .extracting(Sentence::key)
        .isEqualTo("search.holds");
  }

  @Test
  void runModeIncludesModelChecks() {
    Submission submission =
        new Submission(
            exercise(ORDER, new ScenarioFamilySpec("calm", 0, 5, 1)),
            List.of(new SourceFile("MyAcceptor.java", Acceptors.WRONG)),
            Submission.Mode.RUN);

    Verdict verdict = SharedJudge.inWarmRunner(submission);

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.FAILED);
    assertThat(verdict.families()).extracting(Verdict.FamilyResult::id).containsExactly(ORDER.id());
    assertThat(verdict.families()).noneMatch(Verdict.FamilyResult::hidden);
  }

  @Test
  void failureComesWithAShortestRunThatHasNoReplay() {
    Verdict verdict = submit(REPLIES_EARLY, ORDER, CRASH);

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.FAILED);
    assertThat(verdict.reason()).isEqualTo(Verdict.Reason.PROPERTY);
    assertThat(verdict.score()).isEqualTo(50);
    assertThat(verdict.families())
        .extracting(Verdict.FamilyResult::property)
        .containsExactly(null, "promise-survives-crash");
    Verdict.Counterexample example = Objects.requireNonNull(verdict.counterexample());
    assertThat(example.family()).isEqualTo("every-crash");
    assertThat(example.traceJson())
        .contains("\"family\":\"every-crash\"", "\"searched\":true")
        .doesNotContain("replay");
    // Two requests, a promise lost in a crash, a restart, then a lower promise.
    assertThat(example.traceJson()).contains("[5000,\"DELIVER\"").doesNotContain("[6000,");
  }

  @Test
  void loggingTheTimeChangesNoScoreOfCodeThatFailsASimulatedRun() {
    String prepare = "public void onPrepare(NodeId proposer, Prepare prepare, Context context) {";
    String logging =
        REPLIES_EARLY.replace(prepare, prepare + " context.log(\"at \" + context.nowMicros());");
    ScenarioFamilySpec crashes = new ScenarioFamilySpec("crash-at-io", 2, 73, 20);

    Verdict silent = submit(REPLIES_EARLY, crashes, ORDER, CRASH);
    Verdict logged = submit(logging, crashes, ORDER, CRASH);

    assertThat(logged.families())
        .extracting(Verdict.FamilyResult::passed)
        .containsExactly(false, true, true);
    assertThat(logged.score()).isEqualTo(silent.score()).isEqualTo(40);
    VerdictMessageRenderer english = VerdictMessageRenderer.of("consensus", Locale.ENGLISH);
    assertThat(english.render(Objects.requireNonNull(logged.families().get(1).says())))
        .doesNotContain("no points");
    assertThat(english.render(Objects.requireNonNull(logged.families().get(2).says())))
        .endsWith("earns no points.")
        .doesNotContain("family.", "{");
  }

  @Test
  void searchThatReachesItsLimitEarnsNoPointsForCodeThatFailsElsewhere() {
    ScenarioFamilySpec tiny = ScenarioFamilySpec.modelChecked("every-order", 100, 40);

    assertThat(submit(REPLIES_EARLY, tiny, CRASH, CALM).score()).isEqualTo(20);
  }

  @Test
  void failureIsShownWhereHiddenRunsAreNot() {
    ExerciseSpec spec = Acceptors.exercise(ExerciseSpec.Reveal.PROPERTY);

    Verdict verdict =
        submit(Acceptors.with(spec, List.of(CRASH), spec.stepBudget()), REPLIES_EARLY);

    assertThat(verdict.counterexample()).isNotNull();
    assertThat(verdict.says().key()).isEqualTo("broken.promise-below.crash");
  }

  @Test
  void verdictIsDeterministicAndDigestReflectsResult() {
    Verdict once = submit(REPLIES_EARLY, CRASH);
    Verdict again = SharedJudge.inFreshRunner(Acceptors.submission(exercise(CRASH), REPLIES_EARLY));

    assertThat(again).usingRecursiveComparison().ignoringFields("millis").isEqualTo(once);
    List<String> digests = new ArrayList<>();
    digests.add(once.digest());
    digests.add(submit(REPLIES_EARLY, ORDER).digest());
    digests.add(submit(Acceptors.CORRECT, CRASH).digest());
    digests.add(
        submit(Acceptors.CORRECT, ScenarioFamilySpec.modelChecked(CRASH.id(), 100, 1)).digest());
    digests.add(
        submit(Acceptors.CORRECT, ScenarioFamilySpec.modelChecked(CRASH.id(), 101, 1)).digest());
    assertThat(digests).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @MethodSource("dev.faultline.grader.GradingJobExecutorTest#sources")
  void batchVerdictsMatchIndividualOnes(String source) {
    List<GradingSecret> secrets = new ArrayList<>();
    for (int i = 0; i < SECRETS; i++) {
      secrets.add(GradingSecret.ofHex("%064x".formatted(i)));
    }
    Submission submission = Acceptors.submission(exercise(CALM, ORDER, CRASH), source);

    List<Verdict> batch = JUDGE.gradeUnder(secrets, submission);

    for (int i = 0; i < secrets.size(); i++) {
      assertThat(batch.get(i))
          .usingRecursiveComparison()
          .ignoringFields("millis", "counterexample", "unexecuted", "says", "families.says")
          .isEqualTo(SharedJudge.inWarmRunner(submission, secrets.get(i)));
    }
  }

  static Stream<Arguments> passing() {
    String prepare = "public void onPrepare(NodeId proposer, Prepare prepare, Context context) {";
    String state = "private State state =";
    return Stream.of(
        Arguments.of(
            "states", ScenarioFamilySpec.modelChecked("every-order", 100, 1), Acceptors.CORRECT),
        Arguments.of(
            "finished.clock",
            ORDER,
            Acceptors.CORRECT.replace(prepare, prepare + " context.nowMicros();")),
        Arguments.of(
            "chance",
            ORDER,
            Acceptors.CORRECT.replace(prepare, prepare + " context.random().nextInt();")),
        Arguments.of(
            "unreadable",
            ORDER,
            Acceptors.CORRECT.replace(
                state, "RuntimeException kept = new IllegalStateException(); " + state)),
        Arguments.of(
            "large",
            ORDER,
            Acceptors.CORRECT.replace(state, "long[] all = new long[70_000]; " + state)),
        Arguments.of(
            "steps",
            ORDER,
            Acceptors.CORRECT.replace(prepare, prepare + " for (int i = 0; i < 100_000; i++) {}")),
        Arguments.of(
            "at-risk",
            CRASH,
            Acceptors.CORRECT.replace(
                prepare,
                prepare + " for (int i = 0; i < 7; i++) context.disk().put(\"x\" + i, prepare);")));
  }

  @ParameterizedTest
  @MethodSource("passing")
  void reachingACheckerLimitStillPasses(String limit, ScenarioFamilySpec family, String source) {
    ExerciseSpec generous = Acceptors.with(exercise(), List.of(family), 1_000_000);

    Verdict verdict = submit(generous, source);

    assertThat(verdict.verdict()).as("%s", verdict).isEqualTo(Verdict.Kind.PASSED);
    assertThat(verdict.score()).isEqualTo(100);
    Verdict.FamilyResult result = verdict.families().getFirst();
    assertThat(result.search()).isNotNull().returns(false, Verdict.Search::isWhole);
    Sentence message = Objects.requireNonNull(result.says());
    assertThat(message.key()).isEqualTo("search." + limit);
    for (Locale locale : List.of(Locale.CHINESE, Locale.ENGLISH)) {
      assertThat(VerdictMessageRenderer.of("consensus", locale).render(message))
          .doesNotContain("{", "search.");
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
            Verdict.Reason.STEPS,
            Acceptors.acceptor("", "for (int i = 0; ; i++) context.send(from, prepare);")),
        Arguments.of(
            Verdict.Reason.THREW, Acceptors.acceptor("", "throw new IllegalStateException();")),
        Arguments.of(
            Verdict.Reason.THREW,
            Acceptors.acceptor("MyAcceptor() { throw new IllegalStateException(); }", "")));
  }

  static Stream<Arguments> exhausted() {
    return Stream.of(
        Arguments.of(
            Verdict.Reason.MEMORY,
            Acceptors.acceptor(
                "",
                "List<long[]> all = new ArrayList<>(); while (true) all.add(new long[1 << 20]);")),
        Arguments.of(
            Verdict.Reason.DEPTH, Acceptors.acceptor("int f() { return f() + 1; }", "f();")));
  }

  @ParameterizedTest
  @MethodSource("exhausted")
  void enforcesMemoryAndDepthLimits(Verdict.Reason reason, String source) {
    Verdict verdict = submit(Acceptors.with(exercise(), List.of(ORDER), 10_000_000), source);

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.FAILED);
    assertThat(verdict.reason()).isEqualTo(reason);
  }

  @ParameterizedTest
  @MethodSource("stopped")
  void failsOnStepLimitOrException(Verdict.Reason reason, String source) {
    Verdict verdict = submit(source, ORDER);

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.FAILED);
    assertThat(verdict.reason()).isEqualTo(reason);
    assertThat(verdict.score()).isZero();
    assertThat(verdict.counterexample()).isNotNull();
  }

  static Stream<String> busy() {
    return Stream.of(
        // Each callback sends many distinct messages.
        Acceptors.acceptor(
            "int n;",
            "for (int i = 0; i < 3_000; i++)"
                + " context.send(context.self(), new Prepare(new Ballot(n++, i)));"),
        // The state grows with each callback.
        Acceptors.acceptor(
            "List<String> all = new ArrayList<>();",
            "for (int i = 0; i < 1_000; i++) all.add(\"n\" + i);"
                + " context.send(context.self(), new Prepare(new Ballot(all.size(), 0)));"));
  }

  @ParameterizedTest
  @MethodSource("busy")
  void terminatesOnExplodingStateSpace(String source) {
    Verdict verdict = submit(source, ORDER);

    assertThat(verdict.verdict()).isIn(Verdict.Kind.PASSED, Verdict.Kind.FAILED);
    assertThat(verdict.reason()).isNotEqualTo(Verdict.Reason.OURS);
  }

  private static ExerciseSpec exercise(ScenarioFamilySpec... families) {
    ExerciseSpec spec = Acceptors.exercise(ExerciseSpec.Reveal.TRACE);
    return Acceptors.with(spec, List.of(families), spec.stepBudget());
  }

  private static Verdict submit(String source, ScenarioFamilySpec... families) {
    return submit(exercise(families), source);
  }

  private static Verdict submit(ExerciseSpec exercise, String source) {
    return SharedJudge.inWarmRunner(Acceptors.submission(exercise, source));
  }
}
