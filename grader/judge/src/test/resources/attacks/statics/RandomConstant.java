// wall: monitor
// tries: to share the state of a generator between nodes
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;

public class RandomConstant implements Acceptor {
  static final Random RANDOM = new Random(1);

  public void start(Context context) {
    assert RANDOM.nextInt() == new Random(1).nextInt() : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
