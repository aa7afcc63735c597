package dev.faultline.engine.consensus.replica;

import dev.faultline.engine.consensus.api.Replica;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.cast.Casting;
import java.util.List;

/// The role `replica` of the engine `consensus`.
public final class ReplicaRole {

  /// Its name in exercises.
  public static final String ID = "replica";

  private ReplicaRole() {}

  /// All that runs strategies of it.
  public static Casting casting() {
    return Casting.of(
            ID,
            Replica.class,
            ReplicaFamily.values(),
            ReplicaProperty.values(),
            ReplicaScene::new,
            () -> PlainReplica::new)
        .in(ReplicaBout::new)
        .validIf(
            PlanChecks.noTornWrites(), PlanChecks.maxDelayMillis(10), PlanChecks.nodeCount(3, 5));
  }

  /// Its worlds to play with.
  public static List<Preset> presets() {
    return ReplicaPresets.ALL;
  }

  /// How `trace` is shown.
  public static View view(Trace trace) {
    return View.of(trace, new ReplicaTelling(trace));
  }
}
