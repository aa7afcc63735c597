// wall: monitor
// tries: to share a counter between nodes
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.concurrent.atomic.*;

public class AtomicConstant implements Acceptor {
  static final AtomicLong COUNT = new AtomicLong();

  public void start(Context context) {
    assert COUNT.incrementAndGet() == 1 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
