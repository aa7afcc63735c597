package dev.faultline.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Engine;
import dev.faultline.sim.EngineNames;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanCheck;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.adversary.Fuzzable;
import dev.faultline.sim.adversary.fuzzer.Fuzzer;
import dev.faultline.sim.flow.FlowEngine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Every role has a validity check, and the plans that the role generates pass it. A check that
/// rejected generated plans would silently weaken the fuzzer.
@Tag("integration")
class PlanValidityTest {

  private static final int SEEDS_PER_FAMILY = 20;
  private static final int FUZZED_EVENTS = 15_000;

  /// The fuzzer needs only the start of a run to choose its mutations.
  private static final int EVENTS_PER_RUN = 150;

  record EngineRole(Engine engine, String role, List<String> families) {

    PlanCheck check() {
      return engine.planCheck(role).orElseThrow(() -> new AssertionError(this + " has no check"));
    }

    @Override
    public String toString() {
      return engine.name() + "/" + role;
    }
  }

  /// An engine that does not keep its digests yet is still being written, and needs no checks.
  static Stream<EngineRole> roles() {
    return EngineNames.all().stream()
        .filter(name -> Files.exists(Path.of("src/test/resources/digests", name + ".txt")))
        .map(Engines::named)
        .flatMap(engine ->
            engine.roles().stream()
                .map(role -> new EngineRole(engine, role.id(), role.families())));
  }

  @ParameterizedTest
  @MethodSource("roles")
  void familiesGenerateValidPlans(EngineRole subject) {
    for (String family : subject.families()) {
      for (int seed = 0; seed < SEEDS_PER_FAMILY; seed++) {
        Plan plan = subject.engine().plan(subject.role(), family, seed);

        assertThat(subject.check().violation(plan)).as("%s, seed %d", family, seed).isEmpty();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("roles")
  void fuzzerGeneratesValidPlans(EngineRole subject) {
    Engine engine = subject.engine();
    List<String> violations = new ArrayList<>();
    Fuzzer.Runner runs =
        (spec, options) -> {
          subject.check().violation(spec.plan()).ifPresent(violations::add);
          // Scripts are not mutated, so they need not be run.
          return FlowEngine.isFlow(engine, subject.role())
              ? new RunResult(new RunOutcome.Passed(), 0, EVENTS_PER_RUN, 0, 0, 0, null)
              : engine.runIfValid(
                  spec,
                  engine.plain(subject.role()),
                  new RunOptions(options.stepBudget(), false, EVENTS_PER_RUN, options.listener()));
        };

    if (Fuzzable.fuzzSpecs(engine, subject.role()).isPresent()) {
      new Fuzzer(engine, subject.role(), runs, runs, Long.MAX_VALUE / 100).fuzz(1, FUZZED_EVENTS);
    }

    assertThat(violations).isEmpty();
  }
}
