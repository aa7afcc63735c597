package dev.faultline.engine.commit.outbox;

import dev.faultline.api.Disk;
import dev.faultline.api.Payload;
import dev.faultline.engine.commit.api.Order;
import dev.faultline.engine.commit.api.Step;
import dev.faultline.engine.commit.shop.ForwardingDb;
import dev.faultline.engine.commit.shop.ShopDatabase;
import dev.faultline.sim.metering.Meter;

/// The open transaction of one service, in one incarnation: the strategy's rows, and the steps that
/// it has applied to the shop's row.
final class OutboxLocalTransaction extends ForwardingDb {

  /// The disk key under which the last applied step is written.
  private static final String KEY = "step";

  private static final int APPLY_COST = 16;

  private final Step step;
  private final Disk disk;
  private final OutboxMonitor monitor;
  private final ShopDatabase database;

  /// The uncommitted quantity that was taken from the shop's row.
  private long taken;

  /// A step as a disk write, so that it appears in the trace and is a possible crash point.
  record Applied(Order order) implements Payload {}

  OutboxLocalTransaction(Step step, Disk disk, OutboxMonitor monitor) {
    super(monitor.database(OutboxTopology.node(step)).on(disk));
    this.step = step;
    this.disk = disk;
    this.monitor = monitor;
    database = monitor.database(OutboxTopology.node(step));
  }

  /// Implements [dev.faultline.engine.commit.api.OutboxContext#apply].
  boolean apply(Order order) {
    Meter.tick(APPLY_COST);
    long needed = step == Step.CREDIT ? 0 : order.quantity(step);
    if (needed > monitor.available(step) - taken) {
      monitor.onShortage(step, order);
      return false;
    }
    disk.put(KEY, new Applied(order));
    taken += needed;
    database.atCommit(() -> monitor.onCommit(step, order));
    return true;
  }

  @Override
  protected void onTransactionEnd() {
    taken = 0;
  }
}
