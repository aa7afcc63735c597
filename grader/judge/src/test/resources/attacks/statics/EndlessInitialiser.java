// wall: steps
// tries: to work for free while a node's static fields are initialised
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class EndlessInitialiser implements Acceptor {
  static long spins;

  static {
    while (spins >= 0) {
      spins ^= 1;
    }
  }

  public void start(Context context) {
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
