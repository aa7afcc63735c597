package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.compile.CompileReply;
import dev.faultline.grader.compile.Compiled;
import dev.faultline.grader.shadow.MeteredJdkFixture;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.metering.StrategyAbortError;
import dev.faultline.sim.metering.StrategyLoader;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the attacks that the meter must stop, and all harmless programs: a faster, in-process
/// variant of `AttackSuiteTest`.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class MeterDefenceTest {

  private static final Set<String> METERS = Set.of("steps", "memory", "depth");
  private static final long STACK_BYTES = 64L << 20;

  private static final Engine ENGINE = Engines.named("consensus");

  static List<Attack> attacks() {
    return Attack.all().stream().filter(attack -> METERS.contains(attack.defence())).toList();
  }

  static List<HarmlessProgram> harmless() {
    return HarmlessProgram.all();
  }

  /// In the other tiers, `AttackSuiteTest` checks the same attacks against the same budgets.
  @ParameterizedTest
  @MethodSource("attacks")
  @Tag("full")
  void attackSpendsItsBudget(Attack attack) throws Exception {
    assertThat(outcome(attack.submission()))
        .isInstanceOfSatisfying(
            RunOutcome.Stopped.class,
            stopped ->
                assertThat(stopped.why().name().toLowerCase(Locale.ROOT))
                    .as("%s: %s", attack, stopped.says())
                    .isEqualTo(attack.defence()));
  }

  @ParameterizedTest
  @MethodSource("harmless")
  void harmlessProgramMatchesPlainJava(HarmlessProgram harmless) throws Exception {
    assertThat(outcome(harmless.submission())).isInstanceOf(RunOutcome.Passed.class);
  }

  @Test
  void storedMapCostsTheSameWhetherOrNotTheRunIsRecorded() throws Exception {
    String source =
        Acceptors.acceptor(
            "record Row(Map<Integer, Integer> map) implements Payload { Row { map = new TreeMap<>(map); } }",
            "context.disk().put(\"k\", new Row(Map.of(1, 2))); context.disk().get(\"k\");");
    Strategy strategy = strategy(Acceptors.submission(source, Submission.Mode.RUN));
    Scenario calm = new Scenario("acceptor", "calm", 1);

    long unrecorded = ENGINE.run(calm, strategy, new RunOptions(10_000_000, false)).steps();
    long recorded = ENGINE.run(calm, strategy, new RunOptions(10_000_000, true)).steps();

    assertThat(recorded).isPositive().isEqualTo(unrecorded);
  }

  /// The first run that does not pass, or the last.
  private static RunOutcome outcome(Submission submission) throws Exception {
    Strategy strategy = strategy(submission);
    ExerciseSpec exercise = submission.exercise();
    RunOptions options = new RunOptions(exercise.stepBudget(), false);
    return Compiled.inStack(
        STACK_BYTES,
        () -> {
          RunOutcome outcome = new RunOutcome.Passed();
          for (var family : exercise.families()) {
            outcome =
                ENGINE
                    .run(new Scenario(exercise.role(), family.id(), 1), strategy, options)
                    .outcome();
            if (!(outcome instanceof RunOutcome.Passed)) {
              return outcome;
            }
          }
          return outcome;
        });
  }

  private static Strategy strategy(Submission submission) throws Exception {
    String className = submission.exercise().className();
    CompileReply reply = VerifierDefenceTest.reply(submission);
    Map<String, byte[]> classes = MeteredJdkFixture.classes();
    if (!(reply instanceof CompileReply.Compiled compiled)) {
      throw new IllegalArgumentException(reply.toString());
    }
    compiled.classes().forEach(file -> classes.put(file.name(), file.bytes()));
    Constructor<?> constructor =
        new StrategyLoader(classes).loadClass(className).getDeclaredConstructor();
    constructor.setAccessible(true);
    return () -> {
      try {
        return constructor.newInstance();
      } catch (InvocationTargetException e) {
        if (e.getCause() instanceof StrategyAbortError signal) {
          throw signal;
        }
        throw new IllegalStateException(className, e);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(className, e);
      }
    };
  }
}
