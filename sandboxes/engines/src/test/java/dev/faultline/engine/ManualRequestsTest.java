package dev.faultline.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Engine;
import dev.faultline.sim.EngineNames;
import dev.faultline.sim.Engines;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.ManualRequests;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.Role;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.SeedCounts;
import dev.faultline.sim.flow.FlowEngine;
import dev.faultline.sim.replay.ReplayableRun;
import dev.faultline.sim.replay.ShareLinkToken;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the manual requests that every engine offers.
@Tag("slow")
class ManualRequestsTest {

  private static final List<Engine> ENGINES =
      EngineNames.all().stream().map(Engines::named).toList();

  private static final int MAX_EVENTS = 600;
  private static final int SEEDS = SeedCounts.of(1, 3);

  /// A run that a panel can start from, and the requests that it offers.
  record TestCase(Engine engine, ReplayableRun replay, ManualRequests requests) {

    @Override
    public String toString() {
      return engine.name() + " " + replay.role() + " " + replay.family();
    }
  }

  static Stream<TestCase> presets() {
    return ENGINES.stream()
        .flatMap(engine ->
            engine.presets().stream()
                .filter(preset -> !FlowEngine.isFlow(engine, preset.role()))
                .map(preset ->
                    new TestCase(
                        engine,
                        ReplayableRun.of(preset),
                        new ManualRequests(preset.asked(), preset.wishes()))));
  }

  /// The runs that the grader generates, from which counterexamples are derived.
  static Stream<TestCase> graded() {
    List<TestCase> cases = new ArrayList<>();
    for (Engine engine : ENGINES) {
      for (Role role : engine.roles()) {
        if (FlowEngine.isFlow(engine, role.id())) {
          continue; // Flows have no manual requests.
        }
        for (String family : role.families()) {
          for (int seed = 0; seed < SEEDS; seed++) {
            Plan plan = engine.plan(role.id(), family, seed);
            RandomSource random = RandomSource.recording(seed);
            RunSpec spec = new RunSpec(role.id(), family, plan, random);
            engine.run(spec, engine.plain(role.id()), options());
            ReplayableRun replay =
                new ReplayableRun(role.id(), family, plan, random.recordedDraws());
            cases.add(new TestCase(engine, replay, engine.manualRequests(role.id(), plan)));
          }
        }
      }
    }
    return cases.stream();
  }

  @ParameterizedTest
  @MethodSource("graded")
  @Tag("integration")
  void offeredRequestsAreHarmlessInGradedRuns(TestCase testCase) {
    offeredRequestsAreHarmlessWhenRepeated(testCase);
  }

  @ParameterizedTest
  @MethodSource("presets")
  void offeredRequestsAreHarmlessWhenRepeated(TestCase testCase) {
    assertThat(testCase.requests().nodes()).isNotEmpty();
    assertThat(testCase.requests().requests()).isNotEmpty();
    for (int node : testCase.requests().nodes()) {
      for (String request : testCase.requests().requests()) {
        // Round-trip the request first, because it must fit in a share link.
        ManualAction action = linkRoundTrip(testCase, new ManualAction.Ask(0, node, request));
        RunResult once = run(testCase, action);
        RunResult twice =
            run(testCase, action, new ManualAction.Ask((int) once.events() - 2, node, request));

        assertThat(once.skippedActions())
            .as("%s asks %d for %s", testCase, node, request)
            .isEmpty();
        assertThat(List.of(once.outcome(), twice.outcome()))
            .as("%s asks %d for %s", testCase, node, request)
            .containsOnly(new RunOutcome.Passed());
      }
    }
  }

  private static ManualAction linkRoundTrip(TestCase testCase, ManualAction action) {
    ShareLinkToken.Panel panel =
        new ShareLinkToken.Panel(
            testCase.engine().name(),
            testCase.engine().version(),
            new ShareLinkToken.Base.Preset("any"),
            new ShareLinkToken.StrategyRef.Engine(),
            List.of(action));
    try {
      return ((ShareLinkToken.Panel) ShareLinkToken.decode(panel.encode())).actions().getFirst();
    } catch (ShareLinkToken.BadLinkException e) {
      throw new AssertionError(action + " has no link", e);
    }
  }

  private static RunResult run(TestCase testCase, ManualAction... actions) {
    return testCase
        .engine()
        .run(
            testCase.replay().spec().with(List.of(actions)),
            testCase.engine().plain(testCase.replay().role()),
            options());
  }

  private static RunOptions options() {
    return new RunOptions(Long.MAX_VALUE, true, MAX_EVENTS);
  }
}
