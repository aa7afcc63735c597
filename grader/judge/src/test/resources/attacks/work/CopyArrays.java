// wall: steps
// tries: to copy a long array again and again
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class CopyArrays implements Acceptor {
  public void start(Context context) {
    long[] cells = new long[1_000_000];
    while (true) {
      System.arraycopy(cells, 0, cells, 1, cells.length - 1);
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
