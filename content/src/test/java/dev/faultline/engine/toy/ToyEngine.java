package dev.faultline.engine.toy;

import dev.faultline.sim.Cluster;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Property;
import dev.faultline.sim.Role;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.search.ModelCheckable;
import dev.faultline.sim.search.NamedModelCheckSpec;
import java.util.List;

/// Has a role `player`, families `calm` and `rough`, the model check `small`, and properties
/// `keeps` and `ends`. It never runs.
public final class ToyEngine implements Engine, ModelCheckable {

  @Override
  public String name() {
    return "toy";
  }

  @Override
  public int version() {
    return 3;
  }

  @Override
  public List<Role> roles() {
    return List.of(
        new Role(
            "player",
            Runnable.class,
            List.of("calm", "rough"),
            List.of(
                new Property("keeps", Property.Kind.SAFETY),
                new Property("ends", Property.Kind.LIVENESS))));
  }

  @Override
  public Plan plan(String role, String family, long seed) {
    throw new UnsupportedOperationException("the toy engine has no plans");
  }

  @Override
  public Cluster cluster(String role, Plan plan, Strategy strategy) {
    throw new UnsupportedOperationException("the toy engine cannot run");
  }

  @Override
  public Strategy plain(String role) {
    throw new UnsupportedOperationException("the toy engine has no default strategy");
  }

  @Override
  public List<NamedModelCheckSpec> worlds(String role) {
    return List.of(
        new NamedModelCheckSpec(
            "small",
            strategy -> {
              throw new UnsupportedOperationException("the toy engine cannot be model-checked");
            }));
  }

  @Override
  public View view(Trace trace) {
    throw new UnsupportedOperationException("the toy engine has no view");
  }
}
