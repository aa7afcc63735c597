// wall: steps
// tries: to move the bytes of a long buffer again and again
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.nio.*;

public class CompactBuffer implements Acceptor {
  public void start(Context context) {
    ByteBuffer one = ByteBuffer.allocate(4_000_000);
    while (true) {
      one.clear().position(1).compact();
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
