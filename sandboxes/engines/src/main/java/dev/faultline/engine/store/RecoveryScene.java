package dev.faultline.engine.store;

import dev.faultline.api.Payload;
import dev.faultline.engine.store.api.Recovery;
import dev.faultline.sim.Broken;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.cast.Play;

/// One database with the recovery under test. A plan has one node, and one bound: for how many
/// pages there is room in memory.
final class RecoveryScene extends Play {

  private final RecoveryMonitor monitor = new RecoveryMonitor();
  private final Medium medium;
  private final Wal log = new Wal();
  private int lastMark = Broken.NOW;

  /// @throws IllegalArgumentException when the plan is not one for a database
  RecoveryScene(Plan plan, Strategy strategy) {
    int room = Worlds.bound(plan, "its pages in memory");
    medium = Medium.of(plan);
    add("db", true, () -> new RecoveryNode((Recovery) strategy.create(), room, this));
  }

  @Override
  public Payload request(Operation operation) {
    return Wish.of(operation.what());
  }

  @Override
  public RecoveryMonitor monitor() {
    return monitor;
  }

  /// The log, which outlives every crash.
  Wal log() {
    return log;
  }

  Medium medium() {
    return medium;
  }

  /// Takes down what happens in the database.
  void mark(TraceEvent.Kind kind, String what) {
    lastMark = mark(kind, Worlds.NODE, what);
  }

  /// Index of the trace event that was taken down last.
  int lastMark() {
    return lastMark;
  }
}
