package dev.faultline.engine.spring;

import dev.faultline.custom.SpecDescription;
import dev.faultline.custom.run.SpecException;
import dev.faultline.custom.run.SpecHost;
import dev.faultline.engine.spring.declared.DeclaredProblem;
import dev.faultline.engine.spring.script.Move;
import dev.faultline.engine.spring.script.Script;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Role;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.Strategy;
import java.util.List;
import java.util.stream.IntStream;

/// The spec of a custom exercise, with the engine that runs it.
record HostedSpec(DeclaredProblem problem, Engine engine) implements SpecHost.Hosted {

  @Override
  public SpecDescription describe(Strategy reference, long stepBudget) {
    Role role = problem.role();
    if (!(reference instanceof Service service && service.isA(role.strategyType()))) {
      throw SpecException.here("service.other", role.strategyType().getSimpleName());
    }
    problem.checkSql();
    for (String family : role.families()) {
      engine.run(new Scenario(role.id(), family, 1), reference, new RunOptions(stepBudget, false));
    }
    List<Preset> presets = engine.presets(role.id());
    List<String> nodes =
        IntStream.rangeClosed(1, Script.INSTANCES).mapToObj(it -> "instance" + it).toList();
    return new SpecDescription(
        nodes,
        role.families().stream().map(it -> new SpecDescription.Family(it, List.of())).toList(),
        role.properties(),
        presets,
        IntStream.range(0, nodes.size())
            .mapToObj(it -> it == 0 ? List.of(new Move.Begin().text()) : List.<String>of())
            .toList());
  }
}
