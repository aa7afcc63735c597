package dev.faultline.sim.cast;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Named;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanCheck;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Role;
import dev.faultline.sim.Scene;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.adversary.Arena;
import dev.faultline.sim.adversary.Assailable;
import dev.faultline.sim.search.Searchable;
import dev.faultline.sim.search.SmallWorld;
import java.util.List;
import java.util.Optional;

/// An engine that is a list of castings. It has the name of its package.
public abstract class CastEngine implements Engine, Searchable, Assailable {

  private final int version;
  private final List<Casting> cast;

  /// @param version rises with every change that can change a trace or a verdict
  protected CastEngine(int version, Casting... cast) {
    this.version = version;
    this.cast = List.of(cast);
  }

  @Override
  public final String name() {
    String place = getClass().getPackageName();
    return place.substring(place.lastIndexOf('.') + 1);
  }

  @Override
  public final int version() {
    return version;
  }

  @Override
  public final List<Role> roles() {
    return cast.stream().map(Casting::role).toList();
  }

  @Override
  public final Plan plan(String role, String family, long seed) {
    String what = "engine " + name() + " has no family";
    return Named.find(casting(role).families(), family, what).plan(seed);
  }

  @Override
  public final Scene scene(String role, Plan plan, Strategy strategy) {
    return casting(role).stage().scene(plan, strategy);
  }

  @Override
  public final Strategy plain(String role) {
    return casting(role).plain().get();
  }

  @Override
  public final List<SmallWorld> worlds(String role) {
    return casting(role).worlds();
  }

  @Override
  public final Optional<Arena> arena(String role) {
    return casting(role).arena();
  }

  @Override
  public final Optional<PlanCheck> planCheck(String role) {
    return casting(role).planCheck();
  }

  /// One that is called `calm`, with the first role, unless the engine has its own.
  @Override
  public List<Preset> presets() {
    return List.of(cast.getFirst().calm());
  }

  /// Told in the kernel's words alone. A node is named for its role: `keeper2` is a `role.keeper`.
  @Override
  public View view(Trace trace) {
    return View.of(trace, node -> "role." + node.replaceAll("[0-9]+$", ""));
  }

  private Casting casting(String role) {
    return Named.find(cast, role, "engine " + name() + " has no role");
  }
}
