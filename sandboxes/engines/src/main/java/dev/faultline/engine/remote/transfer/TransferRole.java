package dev.faultline.engine.remote.transfer;

import dev.faultline.engine.remote.api.RpcEndpoint;
import dev.faultline.engine.remote.roster.Roster;
import dev.faultline.sim.Asking;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.cast.Casting;
import java.util.List;

/// The role `transfer` of the engine `remote`.
public final class TransferRole {

  /// Its name in exercises.
  public static final String ID = "transfer";

  private TransferRole() {}

  /// All that runs strategies of it.
  public static Casting casting() {
    return Casting.of(
            ID,
            RpcEndpoint.class,
            TransferFamily.values(),
            TransferProperty.values(),
            TransferScene::new,
            () -> PlainRpc::new)
        .in(TransferBout::new)
        .validIf(PlanChecks.exactClocks(), PlanChecks.noTornWrites(), PlanChecks.maxDelayMillis(2));
  }

  /// Its worlds to play with.
  public static List<Preset> presets() {
    return TransferPresets.ALL;
  }

  /// Every client may be asked, for the same as often as one likes.
  public static Asking asking(Plan plan) {
    return new Asking(Roster.of(plan).allClients(), TransferPresets.WISHES);
  }

  /// How `trace` is shown.
  public static View view(Trace trace) {
    return View.of(trace, new TransferTelling(trace.nodes().size() == 2));
  }
}
