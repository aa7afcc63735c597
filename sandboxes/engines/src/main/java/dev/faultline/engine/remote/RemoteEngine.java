package dev.faultline.engine.remote;

import dev.faultline.engine.remote.api.RemoteCall;
import dev.faultline.engine.remote.roster.Roster;
import dev.faultline.engine.remote.transfer.TransferRole;
import dev.faultline.sim.Asking;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.cast.CastEngine;
import dev.faultline.sim.cast.Casting;
import java.util.List;
import java.util.stream.Stream;

/// The engine `remote`: calls among nodes that never crash, or transfers among nodes that do.
public final class RemoteEngine extends CastEngine {

  static final String ROLE = "call";

  private static final int VERSION = 2;

  /// The engine.
  public RemoteEngine() {
    super(
        VERSION,
        Casting.of(
                ROLE,
                RemoteCall.class,
                Family.values(),
                CallProperty.values(),
                CallScene::new,
                () -> PlainCall::new)
            .in(CallBout::new)
            .validIf(
                PlanChecks.noCrashes(),
                PlanChecks.exactClocks(),
                PlanChecks.maxDelayMillis(2),
                CallIds::violation),
        TransferRole.casting());
  }

  @Override
  public List<Preset> presets() {
    return Stream.concat(CallPresets.ALL.stream(), TransferRole.presets().stream()).toList();
  }

  @Override
  public List<Preset> presets(String role) {
    return role.equals(TransferRole.ID) ? TransferRole.presets() : CallPresets.ALL;
  }

  /// Clients number their calls, so each of these is one that nobody has made.
  @Override
  public Asking asking(String role, Plan plan) {
    if (role.equals(TransferRole.ID)) {
      return TransferRole.asking(plan);
    }
    int last = Ask.lastId(plan.operations());
    List<String> wishes = List.of(Ask.what(last + 1, "mocha"), Ask.what(last + 2, "flat white"));
    return new Asking(Roster.of(plan).allClients(), wishes);
  }

  @Override
  public View view(Trace trace) {
    return trace.role().equals(TransferRole.ID)
        ? TransferRole.view(trace)
        : View.of(trace, new RemoteTelling());
  }
}
