package dev.faultline.engine.cache.eviction;

import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import java.util.ArrayList;
import java.util.List;

/// Builds the requests of one run, one per millisecond.
final class EvictionPlanBuilder {

  private static final long MILLI = 1_000;

  /// There is no network, and there are no faults.
  private static final FaultPlan NO_FAULTS =
      new FaultPlan(NetworkModel.calm(1, 1), List.of(), FaultPlan.NEVER, FaultPlan.NEVER + MILLI);

  private final List<Operation> operations = new ArrayList<>();

  EvictionPlanBuilder get(long... keys) {
    for (long key : keys) {
      add(EvictionRequest.get(key));
    }
    return this;
  }

  EvictionPlanBuilder delete(long key) {
    add(EvictionRequest.delete(key));
    return this;
  }

  /// The plan of a cache that has room for `capacity` entries.
  Plan plan(int capacity) {
    return new Plan(List.of(1), List.of(capacity), operations, NO_FAULTS);
  }

  void add(String request) {
    operations.add(new Operation((operations.size() + 1) * MILLI, EvictionRole.CACHE, request));
  }
}
