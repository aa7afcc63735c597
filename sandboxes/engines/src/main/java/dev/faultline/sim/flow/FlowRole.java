package dev.faultline.sim.flow;

import dev.faultline.sim.Named;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanCheck;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.adversary.LimitScenarios;
import dev.faultline.sim.kit.PropertyDefinition;
import dev.faultline.sim.kit.RoleDefinition;
import dev.faultline.sim.kit.RoleProvider;
import dev.faultline.sim.kit.ScenarioFamily;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A role whose strategy runs in a traffic simulation, with the simulated system around it.
///
/// A failing script is made smaller by leaving out words. So whatever is left of a family's script
/// has to be fair, too: with some dials as usual, and without some troubles.
///
/// @param <S> the interface that strategies implement
public interface FlowRole<S> extends Named, RoleProvider {

  /// No run is longer.
  int MAX_MILLIS = 600_000;

  /// No trouble strikes a higher target.
  int MAX_TARGET = 99;

  /// A family of scripts: a constant of an enum. Its day is drawn for it.
  interface Family extends ScenarioFamily {

    /// One script of the family.
    TrafficScript script(SeededRandom random);

    @Override
    default Plan plan(SeededRandom random) {
      return TrafficScriptFuzzSpec.plan(script(random), random);
    }
  }

  /// One of the engine's own that readers can choose, good or bad; `policy.ID` in the bundle.
  ///
  /// @param dials its parameters
  /// @param maker makes one from a script that says how they stand
  record Policy<S>(String id, List<FlowParameter> dials, Function<TrafficScript, S> maker)
      implements Named {

    public Policy {
      dials = List.copyOf(dials);
    }

    /// This policy, with its dials set.
    ///
    /// @param parameters dials alone
    /// @throws InvalidFlowScriptException when it does not have them, or not such values
    public Strategy strategy(TrafficScript parameters) {
      parameters
          .dials()
          .forEach((dial, value) -> InvalidFlowScriptException.find(dials, dial).checked(value));
      return () -> maker.apply(parameters);
    }
  }

  /// What a panel opens with; `preset.ID` and `preset.ID.about` in the bundle.
  ///
  /// @param policies ids of the one or two that are shown
  /// @param pushes what a person may add in a puzzle, each once; none where it is not for a puzzle
  record Opening(String id, TrafficScript script, List<String> policies, List<FlowFault> pushes)
      implements Named {

    public Opening {
      policies = List.copyOf(policies);
      pushes = List.copyOf(pushes);
    }
  }

  Class<S> strategy();

  /// A right strategy of the engine's own. Nothing that judges may use its class, or another that
  /// implements `S`: the engine that learners take home comes without it.
  S plain();

  List<PropertyDefinition> properties();

  List<Family> families();

  /// Whatever the task does not rule out, for the adversary.
  ///
  /// @param hasTime whether the run may take as long as dozens of others
  TrafficScript storm(SeededRandom random, boolean hasTime);

  /// Scripts with many or long faults, as plans made by [TrafficScript#plan]; none by default.
  default LimitScenarios limits() {
    return LimitScenarios.NONE;
  }

  /// Of the world, but for [FlowParameter#DAY]; what readers will move first stands first.
  List<FlowParameter> dials();

  List<FlowFault.Kind> troubles();

  /// Whom a trouble of `kind` can strike, by target, as arguments of sentences: a number, or
  /// `@key`.
  List<String> targets(TrafficScript script, FlowFault.Kind kind);

  List<Policy<S>> policies();

  List<Opening> openings();

  /// How long a run of `script` is: a multiple of 100, and at most [#MAX_MILLIS].
  int millis(TrafficScript script);

  /// Builds the world of the flow's script, lets it run, and tells the flow what broke. Any script
  /// that passes [#check] may come, and a flow that is watched goes on when something has broken.
  ///
  /// @param strategies makes one, as often as it is asked
  void play(Flow flow, Supplier<S> strategies);

  /// Makes sure that `script` can be played here.
  ///
  /// @throws InvalidFlowScriptException when `script` has dials, troubles or values that this world
  ///   does not
  default void check(TrafficScript script) {
    List<FlowParameter> all =
        Stream.concat(dials().stream(), Stream.of(FlowParameter.DAY)).toList();
    script.dials().forEach((id, value) -> InvalidFlowScriptException.find(all, id).checked(value));
    for (FlowFault trouble : script.troubles()) {
      InvalidFlowScriptException.find(troubles(), trouble.kind())
          .amount()
          .checked(trouble.amount());
      InvalidFlowScriptException.within(trouble.kind(), trouble.target(), 0, MAX_TARGET);
      InvalidFlowScriptException.within(trouble.kind(), trouble.fromMillis(), 0, MAX_MILLIS);
      InvalidFlowScriptException.within(trouble.kind(), trouble.forMillis(), 1, MAX_MILLIS);
    }
  }

  /// What the task promises about graded scripts, beyond what [#check] demands of all scripts.
  /// [TrafficScriptChecks] helps to write these.
  default List<PlanCheck> planChecks() {
    return List.of();
  }

  /// See [RoleDefinition.Builder#position].
  default int position() {
    return Integer.MAX_VALUE;
  }

  @Override
  default RoleDefinition definition() {
    return RoleDefinition.builder(id(), strategy())
        .position(position())
        .properties(properties().toArray(PropertyDefinition[]::new))
        .scenarios(families())
        .cluster((_, _) -> {
          throw new IllegalArgumentException(id() + " has flows, and no scenes");
        })
        .reference(() -> this::plain)
        .fuzzing(TrafficScriptFuzzSpec.arena(this), this::limits)
        .validIf(
            TrafficScriptChecks.playable(this),
            PlanChecks.allOf(planChecks().toArray(PlanCheck[]::new)))
        .presets(() -> openings().stream().map(this::preset).toList())
        .view(FlowSummaryTrace::view)
        .build();
  }

  private Preset preset(Opening opening) {
    Plan plan =
        new Plan(List.of(1), opening.script().operations(), TrafficScriptFuzzSpec.NO_FAULTS);
    List<String> pushes = opening.pushes().stream().map(FlowFault::word).toList();
    return new Preset(opening.id(), id(), plan, List.of(0), pushes, /* crashes= */ false);
  }

  /// The world of `script` before anything goes wrong, such as "5 servers, 300 requests a second".
  Sentence says(TrafficScript script);

  /// What `trouble` does in the world of `script`.
  default Sentence says(TrafficScript script, FlowFault trouble) {
    List<String> targets =
        targets(script, InvalidFlowScriptException.find(troubles(), trouble.kind()));
    if (trouble.target() >= targets.size()) {
      return Sentence.of("flow.nobody", "@trouble." + id() + "." + trouble.kind());
    }
    return Sentence.of(
        "trouble." + id() + "." + trouble.kind() + ".says",
        targets.get(trouble.target()),
        trouble.amount(),
        Flow.seconds(trouble.fromMicros()),
        Flow.seconds(trouble.untilMicros()));
  }
}
