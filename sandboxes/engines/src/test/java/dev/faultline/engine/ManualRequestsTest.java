package dev.faultline.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Asking;
import dev.faultline.sim.Engine;
import dev.faultline.sim.EngineNames;
import dev.faultline.sim.Engines;
import dev.faultline.sim.ManualAction;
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

/// What a person may ask for by hand, in every engine.
@Tag("slow")
class ManualRequestsTest {

  private static final List<Engine> ENGINES =
      EngineNames.all().stream().map(Engines::named).toList();

  private static final int MAX_EVENTS = 600;
  private static final int SEEDS = SeedCounts.of(1, 3);

  /// A run that a panel can begin with, and what may be asked for in it.
  record World(Engine engine, ReplayableRun replay, Asking asking) {

    @Override
    public String toString() {
      return engine.name() + " " + replay.role() + " " + replay.family();
    }
  }

  static Stream<World> presets() {
    return ENGINES.stream()
        .flatMap(engine ->
            engine.presets().stream()
                .filter(preset -> !FlowEngine.isFlow(engine, preset.role()))
                .map(preset ->
                    new World(
                        engine,
                        ReplayableRun.of(preset),
                        new Asking(preset.asked(), preset.wishes()))));
  }

  /// The runs that a grader makes, and so those that a failing one was made from.
  static Stream<World> graded() {
    List<World> worlds = new ArrayList<>();
    for (Engine engine : ENGINES) {
      for (Role role : engine.roles()) {
        if (FlowEngine.isFlow(engine, role.id())) {
          continue; // Nobody is asked for anything in a flow.
        }
        for (String family : role.families()) {
          for (int seed = 0; seed < SEEDS; seed++) {
            Plan plan = engine.plan(role.id(), family, seed);
            RandomSource chance = RandomSource.writtenDown(seed);
            RunSpec setting = new RunSpec(role.id(), family, plan, chance);
            engine.run(setting, engine.plain(role.id()), options());
            ReplayableRun replay = new ReplayableRun(role.id(), family, plan, chance.drawn());
            worlds.add(new World(engine, replay, engine.asking(role.id(), plan)));
          }
        }
      }
    }
    return worlds.stream();
  }

  @ParameterizedTest
  @MethodSource("graded")
  @Tag("integration")
  void offeredRequestsAreHarmlessInGradedRuns(World world) {
    whatIsOfferedCanBeAskedForTwiceAndDoesNoHarm(world);
  }

  @ParameterizedTest
  @MethodSource("presets")
  void whatIsOfferedCanBeAskedForTwiceAndDoesNoHarm(World world) {
    assertThat(world.asking().nodes()).isNotEmpty();
    assertThat(world.asking().wishes()).isNotEmpty();
    for (int node : world.asking().nodes()) {
      for (String wish : world.asking().wishes()) {
        // In a link first, since that is where it has to fit.
        ManualAction ask = inLink(world, new ManualAction.Ask(0, node, wish));
        RunResult once = play(world, ask);
        RunResult twice =
            play(world, ask, new ManualAction.Ask((int) once.events() - 2, node, wish));

        assertThat(once.missed()).as("%s asks %d for %s", world, node, wish).isEmpty();
        assertThat(List.of(once.outcome(), twice.outcome()))
            .as("%s asks %d for %s", world, node, wish)
            .containsOnly(new RunOutcome.Passed());
      }
    }
  }

  private static ManualAction inLink(World world, ManualAction action) {
    ShareLinkToken.Panel panel =
        new ShareLinkToken.Panel(
            world.engine().name(),
            world.engine().version(),
            new ShareLinkToken.Base.Preset("any"),
            new ShareLinkToken.Whose.Engine(),
            List.of(action));
    try {
      return ((ShareLinkToken.Panel) ShareLinkToken.decode(panel.encode())).actions().getFirst();
    } catch (ShareLinkToken.BadLinkException e) {
      throw new AssertionError(action + " has no link", e);
    }
  }

  private static RunResult play(World world, ManualAction... actions) {
    return world
        .engine()
        .run(
            world.replay().setting().with(List.of(actions)),
            world.engine().plain(world.replay().role()),
            options());
  }

  private static RunOptions options() {
    return new RunOptions(Long.MAX_VALUE, true, MAX_EVENTS);
  }
}
