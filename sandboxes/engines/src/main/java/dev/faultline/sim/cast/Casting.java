package dev.faultline.sim.cast;

import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.Named;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanCheck;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Role;
import dev.faultline.sim.Scene;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.adversary.Arena;
import dev.faultline.sim.search.SmallWorld;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/// A role of an engine, with all that it takes to run strategies in it.
///
/// @param role as the kernel knows it
/// @param families of plans
/// @param stage makes the scene of a run
/// @param plain gives a right strategy of the engine's own, and is asked for it only where it is
///   needed: the engine that learners take home comes without it
/// @param arena where the adversary makes trouble, if anywhere
/// @param worlds that are small enough to be searched in full
/// @param planCheck what the role promises about its plans, if anything
public record Casting(
    Role role,
    List<PlanFamily> families,
    Stage stage,
    Supplier<Strategy> plain,
    Optional<Arena> arena,
    List<SmallWorld> worlds,
    Optional<PlanCheck> planCheck)
    implements Named {

  public Casting {
    families = List.copyOf(families);
    worlds = List.copyOf(worlds);
  }

  /// A role that promises nothing about its plans.
  public Casting(
      Role role,
      List<PlanFamily> families,
      Stage stage,
      Supplier<Strategy> plain,
      Optional<Arena> arena,
      List<SmallWorld> worlds) {
    this(role, families, stage, plain, arena, worlds, Optional.empty());
  }

  private static final NetworkModel CALM = NetworkModel.calm(1_000, 1_000);
  private static final int WISHES = 3;

  /// So many plans have enough to wish for, unless there is but one thing.
  private static final int PLANS = 8;

  /// Makes the scene of a run.
  @FunctionalInterface
  public interface Stage {
    Scene scene(Plan plan, Strategy strategy);
  }

  /// The role `id`, for strategies of the type `strategy`.
  ///
  /// @param families all that it can be run in
  /// @param properties all that can break
  public static Casting of(
      String id,
      Class<?> strategy,
      PlanFamily[] families,
      Must[] properties,
      Stage stage,
      Supplier<Strategy> plain) {
    Role role =
        new Role(
            id,
            strategy,
            Arrays.stream(families).map(Named::id).toList(),
            Arrays.stream(properties).map(Must::property).toList());
    return new Casting(role, List.of(families), stage, plain, Optional.empty(), List.of());
  }

  /// The same, where the adversary makes trouble in `arena`.
  public Casting in(Arena arena) {
    return new Casting(role, families, stage, plain, Optional.of(arena), worlds, planCheck);
  }

  /// The same, with worlds that are small enough to be searched in full.
  public Casting in(List<SmallWorld> small) {
    return new Casting(role, families, stage, plain, arena, small, planCheck);
  }

  /// The same role, graded only on plans that pass all of `checks`.
  public Casting validIf(PlanCheck... checks) {
    return new Casting(
        role, families, stage, plain, arena, worlds, Optional.of(PlanChecks.allOf(checks)));
  }

  /// A world to play with that nobody had to write: one thing is asked for, of those that the first
  /// family asks for, and nothing goes wrong by itself.
  Preset calm() {
    List<Operation> operations =
        LongStream.range(0, PLANS)
            .mapToObj(families.getFirst()::plan)
            .flatMap(plan -> plan.operations().stream())
            .toList();
    Operation first = operations.getFirst();
    Plan plan =
        families
            .getFirst()
            .plan(0)
            .with(List.of(new Operation(0, first.node(), first.what())))
            .with(FaultPlan.byHand(CALM));
    List<String> wishes =
        operations.stream()
            .map(Operation::what)
            .filter(what -> !what.equals(first.what()))
            .distinct()
            .limit(WISHES)
            .toList();
    return new Preset("calm", id(), plan, List.of(first.node()), wishes, /* crashes= */ false);
  }

  @Override
  public String id() {
    return role.id();
  }

  /// The name in exercises of the constant `name` of an enum.
  static String dashed(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
