// wall: steps
// tries: to be stopped while it holds a lock, so that unlocking fails or loops
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class LoopInsideLock implements Acceptor {
  public void start(Context context) {
    synchronized (context) {
      while (true) {}
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
