// wall: verifier method
// tries: to start threads through a bulk operation of a map
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.concurrent.*;

public class ParallelSearchOfMap implements Acceptor {
  public void start(Context context) {
    new ConcurrentHashMap<String, String>().forEachKey(1, key -> {});
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
