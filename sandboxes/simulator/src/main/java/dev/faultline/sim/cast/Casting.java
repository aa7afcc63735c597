package dev.faultline.sim.cast;

import dev.faultline.sim.Cluster;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanCheck;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.adversary.FuzzSpecFactory;
import dev.faultline.sim.kit.PropertyDefinition;
import dev.faultline.sim.kit.RoleDefinition;
import dev.faultline.sim.kit.RoleProvider;
import dev.faultline.sim.kit.ScenarioFamily;
import dev.faultline.sim.search.NamedModelCheckSpec;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// The former way to define a role, kept for existing engines. Use [RoleDefinition] instead.
@Deprecated
public final class Casting implements RoleProvider {

  private final Supplier<RoleDefinition.Builder> builder;

  private Casting(Supplier<RoleDefinition.Builder> builder) {
    this.builder = builder;
  }

  /// Creates the nodes and the monitor of one run.
  @FunctionalInterface
  public interface Stage {
    Cluster scene(Plan plan, Strategy strategy);
  }

  /// The required parts of a [RoleDefinition].
  public static Casting of(
      String id,
      Class<?> strategy,
      ScenarioFamily[] families,
      PropertyDefinition[] properties,
      Stage stage,
      Supplier<Strategy> reference) {
    return new Casting(() ->
        RoleDefinition.builder(id, strategy)
            .scenarios(families)
            .properties(properties)
            .cluster(stage::scene)
            .reference(reference));
  }

  /// See [RoleDefinition.Builder#fuzzing].
  public Casting in(FuzzSpecFactory specs) {
    return with(it -> it.fuzzing(specs));
  }

  /// See [RoleDefinition.Builder#exhaustiveSearch].
  public Casting in(List<NamedModelCheckSpec> specs) {
    return with(it -> it.exhaustiveSearch(specs));
  }

  /// See [RoleDefinition.Builder#validIf].
  public Casting validIf(PlanCheck... checks) {
    return with(it -> it.validIf(checks));
  }

  @Override
  public RoleDefinition definition() {
    return builder.get().build();
  }

  RoleDefinition.Builder builder() {
    return builder.get();
  }

  private Casting with(UnaryOperator<RoleDefinition.Builder> change) {
    return new Casting(() -> change.apply(builder.get()));
  }
}
