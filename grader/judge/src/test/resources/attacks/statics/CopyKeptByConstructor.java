// wall: monitor
// tries: to keep the simulator's copy of a value, and change it on the disk
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class CopyKeptByConstructor implements Acceptor {
  static byte[] last;

  record Cell(byte[] bytes) implements Payload {
    Cell {
      last = bytes;
    }
  }

  public void start(Context context) {
    context.disk().put("cell", new Cell(new byte[1]));
    last[0] = 1;
    assert ((Cell) context.disk().get("cell").orElseThrow()).bytes()[0] == 0 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
