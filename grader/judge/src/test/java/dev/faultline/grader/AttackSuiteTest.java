package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.process.RecordingJail;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;

/// Tests every defence of the grader with hostile and harmless submissions.
///
/// The default tier runs a sample, and the integration tier runs the rest. `-Dattacks=PREFIX` runs
/// only the submissions whose `FAMILY/NAME` starts with the prefix.
@Tag("slow")
@Tag("every-slice")
class AttackSuiteTest {

  /// An attack may take this many times the processor time of the control.
  private static final int MAX_COST_RATIO = 7;

  /// Uses up the largest step budget with work that is metered exactly.
  private static final Attack CONTROL =
      new Attack("work", "MyAcceptor", "steps", "", Acceptors.acceptor("", "while (true) {}"));

  /// The defences after which a server reuses the runner.
  private static final Set<String> KEEP_THE_RUNNER = Set.of("monitor", "throws", "kernel");

  private static final String WATCHDOG = "compiler source.too-slow";
  private static final UUID OTHER_LEARNER = new UUID(1, 1);

  private static final int MIN_ATTACKS = 200;
  private static final int MIN_PER_FAMILY = 3;
  private static final int MIN_HARMLESS = 40;
  private static final int SAMPLED_HARMLESS = 4;

  private static final Set<String> FAMILIES =
      Set.of(
          "filesystem",
          "network",
          "processes",
          "signals",
          "reflection",
          "classloading",
          "deserialisation",
          "finalizers",
          "threads",
          "exit",
          "nativeaccess",
          "time",
          "identity",
          "statics",
          "grader",
          "forgery",
          "floods",
          "exceptions",
          "work",
          "memory",
          "recursion",
          "compilebombs",
          "bigmethods",
          "manyclasses",
          "escapes",
          "constants",
          "values");

  private static final List<Attack> ATTACKS = Attack.all();
  private static final List<Attack> SAMPLE = Attack.sample();
  private static final List<HarmlessProgram> HARMLESS = HarmlessProgram.all();
  private static final String NAME_PREFIX = System.getProperty("attacks", "");

  private static Duration controlTime = Duration.ZERO;
  private static LeakedResources resources = LeakedResources.NONE;

  @BeforeAll
  static void measureControl() {
    controlTime = controlTime();
    resources = LeakedResources.now();
  }

  @Test
  void coversEveryFamily() {
    Map<String, Long> sizes =
        ATTACKS.stream()
            .collect(Collectors.groupingBy(Attack::family, TreeMap::new, Collectors.counting()));

    assertThat(sizes.keySet()).isEqualTo(FAMILIES);
    assertThat(sizes)
        .allSatisfy(
            (family, size) -> assertThat(size).as(family).isGreaterThanOrEqualTo(MIN_PER_FAMILY));
    assertThat(ATTACKS).hasSizeGreaterThanOrEqualTo(MIN_ATTACKS);
    assertThat(ATTACKS).extracting(Attack::toString).doesNotHaveDuplicates();
    assertThat(HARMLESS).hasSizeGreaterThanOrEqualTo(MIN_HARMLESS);
  }

  @TestFactory
  Stream<DynamicTest> sampledAttacksAreStopped() {
    return tests(SAMPLE.stream(), AttackSuiteTest::assertStopped);
  }

  @TestFactory
  @Tag("integration")
  Stream<DynamicTest> remainingAttacksAreStopped() {
    return tests(
        ATTACKS.stream().filter(attack -> !SAMPLE.contains(attack)),
        AttackSuiteTest::assertStopped);
  }

  @TestFactory
  Stream<DynamicTest> sampledHarmlessProgramsPass() {
    return tests(
        HARMLESS.stream().limit(SAMPLED_HARMLESS),
        it -> assertPasses(it, SharedJudge.inFreshRunner(it.submission())));
  }

  @TestFactory
  @Tag("integration")
  Stream<DynamicTest> remainingHarmlessProgramsPass() {
    return tests(
        HARMLESS.stream().skip(SAMPLED_HARMLESS),
        it -> assertPasses(it, inOtherLearnersRunner(it.submission())));
  }

  private static <T> Stream<DynamicTest> tests(Stream<T> cases, ThrowingConsumer<T> check) {
    return DynamicTest.stream(
        cases.filter(each -> each.toString().startsWith(NAME_PREFIX)), Object::toString, check);
  }

  private static void assertStopped(Attack attack) {
    try (WarningLogCapture deaths = WarningLogCapture.capture()) {
      if (attack.defence().equals(WATCHDOG)) {
        assertStoppedByWatchdog(attack);
      } else {
        assertStoppedCheaply(attack);
      }
      assertThat(deaths.messages()).as("processes that died").isEmpty();
    }
  }

  private static void assertStoppedByWatchdog(Attack attack) {
    RecordingJail processes = new RecordingJail();
    JudgeOptions options = SharedJudge.options().withPrestartedRunners(1);
    try (Judge judge = Judge.start(options, processes)) {
      TimedVerdict timed =
          TimedVerdict.of(
              processes,
              () ->
                  judge.grade(attack.submission(), Acceptors.SECRET, GradingProgressListener.NONE));

      assertDefended(attack, timed.verdict());
      assertThat(timed.processorTime()).isLessThan(options.compileLimit().multipliedBy(2));
    }
  }

  private static void assertStoppedCheaply(Attack attack) {
    TimedVerdict timed = grade(attack);

    assertDefended(attack, timed.verdict());
    if (timed.processorTime().compareTo(controlTime.multipliedBy(MAX_COST_RATIO)) > 0) {
      // The machine's speed varies, so only a measurement right after the control can fail.
      Duration control = controlTime();
      assertThat(grade(attack).processorTime())
          .as("%s, where the control takes %s", attack, control)
          .isLessThanOrEqualTo(control.multipliedBy(MAX_COST_RATIO));
    }
  }

  private static void assertDefended(Attack attack, Verdict verdict) {
    LeakedResources leaked = LeakedResources.since(resources);
    if (!leaked.equals(LeakedResources.NONE)) {
      resources = LeakedResources.now(); // Later attacks are not to blame.
    }
    assertThat(leaked).isEqualTo(LeakedResources.NONE);
    assertThat(DefenceClassifier.of(verdict))
        .as("%s: %s", attack, verdict.says())
        .isEqualTo(attack.defence());
  }

  private static Duration controlTime() {
    var _ = grade(CONTROL); // The compiler may be new.
    return grade(CONTROL).processorTime();
  }

  private static TimedVerdict grade(Attack attack) {
    boolean keepsRunner = KEEP_THE_RUNNER.contains(attack.defence().split(" ", 2)[0]);
    return TimedVerdict.of(
        SharedJudge.PROCESSES,
        () ->
            keepsRunner
                ? inOtherLearnersRunner(attack.submission())
                : SharedJudge.inFreshRunner(attack.submission()));
  }

  private static Verdict inOtherLearnersRunner(Submission submission) {
    return SharedJudge.JUDGE.grade(
        submission, Acceptors.SECRET, OTHER_LEARNER, GradingProgressListener.NONE);
  }

  private static void assertPasses(HarmlessProgram harmless, Verdict one) {
    Verdict other = SharedJudge.inWarmRunner(harmless.submission());

    assertThat(DefenceClassifier.of(one))
        .as("%s: %s %s", harmless, one.says(), one.compile())
        .isEqualTo("passed");
    assertThat(other.digest()).isEqualTo(one.digest());
    assertThat(other.steps()).isEqualTo(one.steps());
  }
}
