package dev.faultline.engine.commit.shop;

import dev.faultline.sim.Asking;
import dev.faultline.sim.Plan;
import dev.faultline.sim.cast.StagedRole;

/// The former way to declare a shop protocol, kept for existing roles. Use [RoleProvider] instead.
@Deprecated
public interface ShopRole extends StagedRole {

  @Override
  default Asking asking(Plan plan) {
    return new Asking(OrderParser.manualRequests(plan));
  }
}
