package dev.faultline.engine.memory;

import dev.faultline.engine.memory.api.Ring;
import dev.faultline.sim.Offer;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.cast.CastEngine;
import dev.faultline.sim.cast.Casting;
import java.util.List;

/// The engine `memory`.
public final class MemoryEngine extends CastEngine {

  static final String ROLE = "ring";
  private static final int VERSION = 1;
  private static final int MAX_MESSAGES = 1_000;

  /// The engine.
  public MemoryEngine() {
    super(
        VERSION,
        Casting.of(
                ROLE,
                Ring.class,
                Family.values(),
                RingProperty.values(),
                RingScene::new,
                () -> PlainRing::new)
            .in(RingBout::new)
            .in(RingWorld.ALL)
            .validIf(
                PlanChecks.between("the number of messages", 0, MAX_MESSAGES, MemoryEngine::puts)));
  }

  @Override
  public List<Preset> presets() {
    return RingPresets.ALL;
  }

  @Override
  public Offer offer(String role) {
    return Offer.MEMORY;
  }

  @Override
  public View view(Trace trace) {
    return View.of(trace, new RingTelling());
  }

  private static long puts(Plan plan) {
    return plan.operations().stream().filter(it -> it.node() == Sides.PRODUCER).count();
  }
}
