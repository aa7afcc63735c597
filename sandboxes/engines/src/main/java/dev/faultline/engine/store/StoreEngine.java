package dev.faultline.engine.store;

import dev.faultline.engine.store.api.Locking;
import dev.faultline.engine.store.api.Pager;
import dev.faultline.engine.store.api.Recovery;
import dev.faultline.engine.store.api.Versioning;
import dev.faultline.sim.Asking;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Remains;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.cast.CastEngine;
import dev.faultline.sim.cast.Casting;
import java.util.List;
import java.util.stream.Stream;

/// The engine `store`.
public final class StoreEngine extends CastEngine {

  static final String RECOVERY = "recovery";
  static final String PAGER = "pager";
  static final String LOCKS = "locks";
  static final String VERSIONS = "versions";

  private static final int VERSION = 1;

  /// The engine.
  public StoreEngine() {
    super(
        VERSION,
        Casting.of(
                RECOVERY,
                Recovery.class,
                RecoveryFamily.values(),
                RecoveryProperty.values(),
                RecoveryScene::new,
                () -> PlainRecovery::new)
            .in(RecoveryBout::new)
            .validIf(PlanChecks.noTornWrites(), StorePlanChecks.USUAL_DISK),
        Casting.of(
                PAGER,
                Pager.class,
                PagerFamily.values(),
                PagerProperty.values(),
                PagerScene::new,
                () -> PlainPager::new)
            .in(PagerBout::new)
            .validIf(StorePlanChecks.USUAL_DISK, StorePlanChecks.PAGES),
        Casting.of(
                LOCKS,
                Locking.class,
                LockFamily.values(),
                LockProperty.values(),
                LockScene::new,
                () -> PlainLocks::new)
            .in(LockBout::new)
            .validIf(PlanChecks.noCrashes()),
        Casting.of(
                VERSIONS,
                Versioning.class,
                VersionFamily.values(),
                VersionProperty.values(),
                VersionScene::new,
                () -> PlainVersions::new)
            .in(VersionBout::new)
            .validIf(PlanChecks.noCrashes(), StorePlanChecks.UNMIXED_LEVELS));
  }

  @Override
  public List<Preset> presets() {
    return Stream.of(RecoveryPresets.ALL, PagerPresets.ALL, LockPresets.ALL, VersionPresets.ALL)
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<Preset> presets(String role) {
    return presets().stream().filter(preset -> preset.role().equals(role)).toList();
  }

  /// No pager is asked to survive rot, so a graded run does not offer it.
  @Override
  public Asking asking(String role, Plan plan) {
    Asking all = super.asking(role, plan);
    return new Asking(
        all.nodes(), all.wishes().stream().filter(wish -> Rotting.of(wish).isEmpty()).toList());
  }

  @Override
  public List<Remains> remains(String role, Plan plan) {
    return role.equals(RECOVERY) && Medium.of(plan).tearsPages()
        ? List.of(Remains.values())
        : remains(role);
  }

  @Override
  public List<Remains> remains(String role) {
    return switch (role) {
      case RECOVERY -> List.of(Remains.NONE, Remains.ALL, Remains.LAST);
      case PAGER -> List.of(Remains.values());
      default -> List.of();
    };
  }

  @Override
  public View view(Trace trace) {
    return View.of(
        trace,
        switch (trace.role()) {
          case PAGER -> new PagerTelling();
          case LOCKS -> new LockTelling();
          case VERSIONS -> new VersionTelling();
          default -> new RecoveryTelling();
        });
  }
}
