package dev.faultline.engine.spring;

import dev.faultline.engine.spring.problem.Problem;
import dev.faultline.engine.spring.script.Disturbance;
import dev.faultline.engine.spring.script.Move;
import dev.faultline.engine.spring.script.Request;
import dev.faultline.engine.spring.script.Script;
import dev.faultline.engine.spring.script.ScriptBuilder;
import dev.faultline.sim.Preset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/// What a problem's panel offers. It is all taken from the problem's families, so a reader can do
/// only what the grader may do too.
///
/// @param presets one for each family, with its name and the requests of its simplest run
/// @param faults the kinds of disturbance that any family has
record PanelSetup(List<Preset> presets, Set<Disturbance.Kind> faults) {

  /// How many runs of each family are looked at.
  private static final int DRAWS = 100;

  /// Fewer requests are easier to follow. Of equally many, those that are alike collide most.
  private static final Comparator<Script> SIMPLEST_FIRST =
      Comparator.comparingInt((Script it) -> it.requests().size())
          .thenComparingLong(it -> it.requests().stream().map(Request::action).distinct().count());

  static PanelSetup of(Problem problem) {
    List<Preset> presets = new ArrayList<>();
    // Holding a call is a delay already.
    Set<Disturbance.Kind> faults = EnumSet.of(Disturbance.Kind.DELAY);
    for (String family : problem.role().families()) {
      List<Script> scripts =
          LongStream.range(0, DRAWS).mapToObj(seed -> draw(problem, family, seed)).toList();
      scripts.forEach(script -> script.disturbances().forEach(it -> faults.add(it.kind())));
      presets.add(
          new Preset(
              family,
              problem.role().id(),
              Collections.min(scripts, SIMPLEST_FIRST).toManualPlan(),
              List.of(0),
              List.of(new Move.Begin().text()),
              /* crashes= */ false));
    }
    return new PanelSetup(List.copyOf(presets), Collections.unmodifiableSet(faults));
  }

  private static Script draw(Problem problem, String family, long seed) {
    ScriptBuilder script = new ScriptBuilder(seed);
    problem.draw(family, script);
    return script.build();
  }
}
