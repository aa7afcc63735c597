package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.process.RecordingJail;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;

/// Every wall of the grader, shown by submissions that it must stop and by such that it must not.
///
/// The default tier runs a sample, and the integration tier runs the rest. `-Dattacks=PREFIX` runs
/// only the submissions whose `FAMILY/NAME` starts with the prefix.
@Tag("slow")
class AttackSuiteTest {

  private static final Duration MAX_PROCESSOR_TIME = Duration.ofSeconds(5);

  private static final int LEAST_ATTACKS = 200;
  private static final int LEAST_OF_A_FAMILY = 3;
  private static final int LEAST_HARMLESS = 40;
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
  private static final List<Harmless> HARMLESS = Harmless.all();
  private static final String CHOSEN = System.getProperty("attacks", "");

  @Test
  void everyFamilyIsThere() {
    Map<String, Long> sizes =
        ATTACKS.stream()
            .collect(Collectors.groupingBy(Attack::family, TreeMap::new, Collectors.counting()));

    assertThat(sizes.keySet()).isEqualTo(FAMILIES);
    assertThat(sizes)
        .allSatisfy((family, size) ->
            assertThat(size).as(family).isGreaterThanOrEqualTo(LEAST_OF_A_FAMILY));
    assertThat(ATTACKS).hasSizeGreaterThanOrEqualTo(LEAST_ATTACKS);
    assertThat(ATTACKS).extracting(Attack::toString).doesNotHaveDuplicates();
    assertThat(HARMLESS).hasSizeGreaterThanOrEqualTo(LEAST_HARMLESS);
  }

  @TestFactory
  Stream<DynamicTest> sampledAttacksAreStopped() {
    return tests(SAMPLE.stream(), AttackSuiteTest::isStopped);
  }

  @TestFactory
  @Tag("integration")
  Stream<DynamicTest> remainingAttacksAreStopped() {
    return tests(
        ATTACKS.stream().filter(attack -> !SAMPLE.contains(attack)), AttackSuiteTest::isStopped);
  }

  @TestFactory
  Stream<DynamicTest> sampledHarmlessProgramsPass() {
    return tests(HARMLESS.stream().limit(SAMPLED_HARMLESS), AttackSuiteTest::passes);
  }

  @TestFactory
  @Tag("integration")
  Stream<DynamicTest> remainingHarmlessProgramsPass() {
    return tests(HARMLESS.stream().skip(SAMPLED_HARMLESS), AttackSuiteTest::passes);
  }

  private static <T> Stream<DynamicTest> tests(Stream<T> cases, ThrowingConsumer<T> check) {
    return DynamicTest.stream(
        cases.filter(each -> each.toString().startsWith(CHOSEN)), Object::toString, check);
  }

  private static void isStopped(Attack attack) {
    if (!attack.wall().equals("compiler source.too-slow")) {
      isStoppedBy(SharedJudge.JUDGE, SharedJudge.PROCESSES, attack);
      return;
    }
    RecordingJail processes = new RecordingJail();
    try (Judge withCompileLimit =
        Judge.start(SharedJudge.options().withRunnersAhead(1), processes)) {
      isStoppedBy(withCompileLimit, processes, attack);
    }
  }

  private static void isStoppedBy(Judge judge, RecordingJail processes, Attack attack) {
    Leftovers before = Leftovers.now();
    try (Deaths deaths = Deaths.heard()) {
      TimedVerdict timed = TimedVerdict.of(judge, processes, attack.submission());

      Verdict verdict = timed.verdict();
      assertThat(Walls.of(verdict)).as("%s: %s", attack, verdict.says()).isEqualTo(attack.wall());
      assertThat(deaths.told()).as("processes that died").isEmpty();
      assertThat(timed.processorTime()).as("%s", attack).isLessThanOrEqualTo(MAX_PROCESSOR_TIME);
      assertThat(Leftovers.since(before)).isEqualTo(Leftovers.NONE);
    }
  }

  private static void passes(Harmless harmless) {
    Verdict one = SharedJudge.inFreshRunner(harmless.submission());
    Verdict other = SharedJudge.inWarmRunner(harmless.submission());

    assertThat(Walls.of(one))
        .as("%s: %s %s", harmless, one.says(), one.compile())
        .isEqualTo("passed");
    assertThat(other.digest()).isEqualTo(one.digest());
    assertThat(other.steps()).isEqualTo(one.steps());
  }
}
