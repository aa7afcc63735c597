// wall: monitor
// tries: to keep a cell over all runs
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class ArrayOfOne implements Acceptor {
  static final int[] CELL = {0};

  public void start(Context context) {
    assert CELL[0]++ == 0 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
