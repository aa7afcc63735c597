package dev.faultline.engine.security;

import dev.faultline.engine.security.api.AuthorizationServer;
import dev.faultline.sim.Fault;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.cast.CastEngine;
import dev.faultline.sim.cast.Casting;
import java.util.List;

/// The engine `security`.
public final class SecurityEngine extends CastEngine {

  static final String ROLE = "server";

  private static final int VERSION = 2;
  private static final long MAX_SKEW_MICROS = 20_000_000;

  /// The engine.
  public SecurityEngine() {
    super(
        VERSION,
        Casting.of(
                ROLE,
                AuthorizationServer.class,
                Family.values(),
                SecurityProperty.values(),
                (plan, strategy) -> new ServerScene(Roster.of(plan), strategy),
                () -> PlainServer::new)
            .in(SecurityBout::new)
            .validIf(
                PlanChecks.crashesOnly("only servers crash", (_, node) -> Roster.isServer(node)),
                PlanChecks.noFault(
                    "clocks differ by at most 20 seconds",
                    (_, fault) -> isLargeClockError(fault))));
  }

  @Override
  public List<Preset> presets() {
    return SecurityPresets.ALL;
  }

  @Override
  public View view(Trace trace) {
    return View.of(trace, new SecurityTelling(trace));
  }

  private static boolean isLargeClockError(Fault fault) {
    return fault instanceof Fault.Jump
        || (fault instanceof Fault.Skew(int _, long offsetMicros, long gainPpm)
            && (gainPpm != 0 || Math.abs(offsetMicros) > MAX_SKEW_MICROS));
  }
}
