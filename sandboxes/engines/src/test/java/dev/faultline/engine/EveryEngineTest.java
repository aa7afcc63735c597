package dev.faultline.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.faultline.sim.Engine;
import dev.faultline.sim.EngineNames;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Role;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.SeedCounts;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.adversary.Fuzzable;
import dev.faultline.sim.adversary.fuzzer.Fuzzer;
import dev.faultline.sim.trial.EngineConformance;
import dev.faultline.testing.Shard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks the texts, the built-in strategies and the golden digests of every engine.
@Tag("slow")
class EveryEngineTest {

  private static final long STEPS = 100_000_000;
  private static final int SEEDS_PER_FAMILY = SeedCounts.of(5, 100);
  private static final int FUZZING_SEEDS = SeedCounts.of(1, 4);
  private static final int EVENTS_PER_FUZZING_SEED = SeedCounts.of(20_000, 60_000);

  /// A reference that always passes, so that every failure of the built-in strategy counts.
  private static final Fuzzer.Runner ALWAYS_PASSES =
      (spec, options) -> new RunResult(new RunOutcome.Passed(), 0, 0, 0, 0, 0, null);

  /// The engines of the current shard, or those named in `./faultline test ENGINE`.
  static List<String> selectedEngines() throws IOException {
    String selected = System.getProperty("faultline.engines");
    return selected == null
        ? Shard.CURRENT.select(EngineNames.all())
        : Stream.of(selected.split(",")).filter(it -> !it.equals("custom")).toList();
  }

  static boolean isCi() {
    return !List.of("", "false", "0").contains(System.getenv().getOrDefault("CI", ""));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("selectedEngines")
  void everyNameHasAText(String name) {
    Engine engine = Engines.named(name);

    assertThat(EngineConformance.ofWords(engine, engine.getClass())).isEmpty();
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("selectedEngines")
  void builtInStrategiesPassEveryFamily(String name) {
    Engine engine = Engines.named(name);
    for (Role role : engine.roles()) {
      for (String family : role.families()) {
        if (!EngineConformance.ofFamily(engine, role.id(), family, SEEDS_PER_FAMILY).isEmpty()) {
          // A few seeds can trigger too few faults by chance. The sweep includes them, and decides.
          assertThat(EngineConformance.ofFamily(engine, role.id(), family, EngineConformance.SEEDS))
              .isEmpty();
        }
      }
    }
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("selectedEngines")
  @Tag("integration")
  void builtInStrategiesSurviveFuzzing(String name) {
    Engine engine = Engines.named(name);
    for (Role role : engine.roles()) {
      if (Fuzzable.fuzzSpecs(engine, role.id()).isPresent()) {
        IntStream.range(0, FUZZING_SEEDS).forEach(seed -> fuzz(engine, role.id(), seed));
      }
    }
  }

  private static void fuzz(Engine engine, String role, int seed) {
    Strategy builtIn = engine.plain(role);
    Fuzzer.Runner runner = (spec, options) -> engine.runIfValid(spec, builtIn, options);
    Fuzzer.Result found =
        new Fuzzer(engine, role, runner, ALWAYS_PASSES, STEPS).fuzz(seed, EVENTS_PER_FUZZING_SEED);
    assertThat(found.outcome())
        .as("%s, seed %d: %s", role, seed, found.last())
        .isInstanceOf(RunOutcome.Passed.class);
  }

  /// One run of each family. Outside CI, a new engine is skipped until its digests are recorded.
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("selectedEngines")
  void digestsAreGolden(String name) throws IOException {
    Engine engine = Engines.named(name);
    List<String> digests = new ArrayList<>();
    digests.add("version " + engine.version());
    for (Role role : engine.roles()) {
      for (String family : role.families()) {
        RunResult run =
            engine.run(
                new Scenario(role.id(), family, 42),
                engine.plain(role.id()),
                new RunOptions(100_000_000, false));
        String digest = HexFormat.of().toHexDigits(run.digest());
        digests.add("%s/%s %s %d".formatted(role.id(), family, digest, run.events()));
      }
    }
    Path actual = Files.createDirectories(Path.of("target/digests")).resolve(name + ".txt");
    Files.write(actual, digests);
    Path golden = Path.of("src/test/resources/digests", name + ".txt");

    String command = "cp sandboxes/engines/%s sandboxes/engines/%s".formatted(actual, golden);
    if (!Files.exists(golden)) {
      String advice = name + " has no golden digests; record them with: " + command;
      assumeTrue(isCi() || engine.version() > 1, advice);
      throw new AssertionError(advice);
    }
    assertThat(golden)
        .as(
            "if an existing line changed, raise the engine's VERSION and rerun; record with: %s",
            command)
        .hasSameTextualContentAs(actual);
  }
}
