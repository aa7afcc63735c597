package dev.faultline.engine.store;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.engine.store.api.Change;
import dev.faultline.engine.store.api.Page;
import dev.faultline.engine.store.api.Recovery;
import dev.faultline.sim.TraceEvent.Kind;
import dev.faultline.sim.cast.Host;
import org.jspecify.annotations.Nullable;

/// The database: it does what clients want, and tells the recovery under test of it before.
final class RecoveryNode extends Host {

  private final Recovery recovery;
  private final int room;
  private final RecoveryScene scene;
  private @Nullable OpenStore opened;

  /// @param room for how many pages there is room in memory
  RecoveryNode(Recovery recovery, int room, RecoveryScene scene) {
    this.recovery = recovery;
    this.room = room;
    this.scene = scene;
  }

  @Override
  public void start(Context context) {
    OpenStore store = new OpenStore(context, room, this::mayWrite, scene);
    opened = store;
    calls("onStart");
    recovery.onStart(store);
    scene.mark(Kind.COMPLETE, "open");
    look(store);
  }

  @Override
  public void onMessage(NodeId from, Payload message, Context context) {
    OpenStore store = opened;
    if (store != null && message instanceof Wish wish) {
      carryOut(wish, store);
    }
  }

  private void carryOut(Wish wish, OpenStore store) {
    RecoveryMonitor monitor = scene.monitor();
    if (!monitor.takes(wish, store.nextLsn())) {
      scene.mark(Kind.COMPLETE, "gone");
      return;
    }
    switch (wish) {
      case Wish.Add(int transaction, int page, long amount) -> {
        calls("onChange");
        long lsn = recovery.onChange(new Change(transaction, page, amount), store);
        store.change(page, amount, lsn);
      }
      case Wish.Commit(int transaction) -> {
        calls("onCommit");
        recovery.onCommit(transaction, store);
      }
      case Wish.Abort(int transaction) -> {
        calls("onAbort");
        recovery.onAbort(transaction, store);
      }
      case Wish.Checkpoint() -> {
        calls("onCheckpoint");
        recovery.onCheckpoint(store);
      }
    }
    if (!(wish instanceof Wish.Add)) {
      scene.mark(Kind.COMPLETE, wish.what());
    }
    monitor.done(wish, store.logSize(), store.nextLsn());
    look(store);
  }

  /// What its clients would see now.
  private void look(OpenStore store) {
    scene.monitor().look(scene.lastMark(), store::balance);
  }

  private boolean mayWrite(int number, Page page, OpenStore store) {
    String before = handler();
    calls("mayWrite");
    boolean may = recovery.mayWrite(number, page.lsn(), store);
    calls(before);
    return may;
  }
}
