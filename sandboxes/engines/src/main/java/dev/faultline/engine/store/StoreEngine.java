package dev.faultline.engine.store;

import dev.faultline.engine.store.database.DiskBehavior;
import dev.faultline.engine.store.pager.Rotting;
import dev.faultline.engine.store.pager.ShadowPagingRole;
import dev.faultline.engine.store.recovery.WalRecoveryRole;
import dev.faultline.sim.ManualRequests;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PowerCutMode;
import dev.faultline.sim.kit.AbstractEngine;
import java.util.List;

/// The engine `store`: recovery and concurrency control in one database.
public final class StoreEngine extends AbstractEngine {

  private static final int VERSION = 1;

  public StoreEngine() {
    super(VERSION);
  }

  /// Pagers need not survive bit rot, so a graded run does not offer it.
  @Override
  public ManualRequests manualRequests(String role, Plan plan) {
    ManualRequests all = super.manualRequests(role, plan);
    return new ManualRequests(
        all.nodes(),
        all.requests().stream().filter(request -> Rotting.of(request).isEmpty()).toList());
  }

  @Override
  public List<PowerCutMode> powerCuts(String role, Plan plan) {
    return role.equals(WalRecoveryRole.ID) && DiskBehavior.of(plan).tearsPages()
        ? List.of(PowerCutMode.values())
        : powerCuts(role);
  }

  private static List<PowerCutMode> powerCuts(String role) {
    return switch (role) {
      case WalRecoveryRole.ID -> List.of(PowerCutMode.NONE, PowerCutMode.ALL, PowerCutMode.LAST);
      case ShadowPagingRole.ID -> List.of(PowerCutMode.values());
      default -> List.of();
    };
  }
}
