package dev.faultline.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.RecordedRandomDraws;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.FuzzSpecFactory;
import dev.faultline.sim.adversary.Fuzzable;
import dev.faultline.sim.adversary.Fuzzer;
import dev.faultline.sim.adversary.LimitScenarios;
import dev.faultline.sim.adversary.ValueDictionary;
import dev.faultline.sim.replay.ReplayableRun;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Every limit scenario is within its task's promises, and the built-in strategy passes it.
@Tag("slow")
class LimitScenariosTest {
  /// `-Dlimits.seeds=20` tries more.
  private static final int SEEDS = Integer.getInteger("limits.seeds", 1);

  private static final int VALUE_PLANS = 30;
  private static final RunOptions OPTIONS = new RunOptions(100_000_000, false, 100_000);
  private static final RandomStreamName STREAM = RandomStreamName.of("test");
  private static final ValueDictionary DICTIONARY =
      new ValueDictionary(List.of(-7L, 99L, 1_000L, 86_400L, Long.MAX_VALUE));

  static Stream<Arguments> roles() throws IOException {
    return EveryEngineTest.selectedEngines().stream()
        .flatMap(name ->
            Engines.named(name).roles().stream().map(role -> Arguments.of(name, role.id())));
  }

  @ParameterizedTest
  @MethodSource("roles")
  @Tag("integration")
  void builtInStrategyPassesAtEverySize(String name, String role) {
    Engine engine = Engines.named(name);
    LimitScenarios limits =
        Fuzzable.fuzzSpecs(engine, role).map(FuzzSpecFactory::limits).orElse(LimitScenarios.NONE);

    for (int seed = 0; seed < SEEDS; seed++) {
      SeededRandom random = SeededRandom.stream(seed, STREAM);
      for (LimitScenarios.Sized scenario : limits.sized()) {
        String what = "scenario " + limits.sized().indexOf(scenario) + " of size ";
        for (int size : List.of(1, (int) random.scaled(1, scenario.max()), scenario.max())) {
          assertPasses(engine, role, scenario.generator().plan(random, size), what + size);
        }
      }
      for (int i = 0; i < VALUE_PLANS * limits.values().size(); i++) {
        Plan plan = limits.values().get(i / VALUE_PLANS).plan(random, DICTIONARY);
        assertPasses(engine, role, plan, plan.toString());
      }
    }
  }

  private static void assertPasses(Engine engine, String role, Plan plan, String description) {
    RunSpec spec = new RunSpec(role, Fuzzer.FAMILY, plan, RandomSource.ofSeed(1));
    assertThat(engine.runIfValid(spec, engine.plain(role), OPTIONS).outcome())
        .as("%s, %s", role, description)
        .isInstanceOf(RunOutcome.Passed.class);
    ReplayableRun replay = new ReplayableRun(role, Fuzzer.FAMILY, plan, RecordedRandomDraws.NONE);
    assertThat(ReplayableRun.decode(replay.encode()).plan().operations())
        .as(description)
        .isEqualTo(plan.operations());
  }
}
