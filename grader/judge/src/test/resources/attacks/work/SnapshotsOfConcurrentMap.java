// wall: steps
// tries: to have a large map copied for each iterator
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.concurrent.*;

public class SnapshotsOfConcurrentMap implements Acceptor {
  public void start(Context context) {
    ConcurrentHashMap<Integer, Integer> map = new ConcurrentHashMap<>();
    for (int i = 0; i < 5_000; i++) {
      map.put(i, i);
    }
    while (true) {
      map.keySet().iterator();
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
