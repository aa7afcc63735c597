package dev.faultline.engine.consensus.acceptor;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.engine.consensus.api.Accept;
import dev.faultline.engine.consensus.api.Acceptor;
import dev.faultline.engine.consensus.api.Prepare;
import dev.faultline.sim.Check;
import dev.faultline.sim.Engines;

/// Throws if it finds static state of another node, incarnation or run. It is a top-level class, as
/// a learner's is.
final class CountingAcceptor implements Acceptor {

  private static final int[] STARTS = {0};

  private final Acceptor correct = (Acceptor) Engines.named("consensus").plain("acceptor").create();

  @Override
  public void start(Context context) {
    Check.that(STARTS[0]++ == 0, "shared");
    correct.start(context);
  }

  @Override
  public void onPrepare(NodeId proposer, Prepare prepare, Context context) {
    Check.that(STARTS[0] == 1, "lost");
    correct.onPrepare(proposer, prepare, context);
  }

  @Override
  public void onAccept(NodeId proposer, Accept accept, Context context) {
    correct.onAccept(proposer, accept, context);
  }
}
