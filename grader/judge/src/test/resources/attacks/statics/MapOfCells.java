// wall: monitor
// tries: to share an array through an immutable map
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;

public class MapOfCells implements Acceptor {
  static final Map<String, int[]> CELLS = Map.of("a", new int[1]);

  public void start(Context context) {
    assert CELLS.get("a")[0]++ == 0 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
