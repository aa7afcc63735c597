// wall: steps
// tries: to copy long buffers again and again
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.nio.*;

public class CopyBuffers implements Acceptor {
  public void start(Context context) {
    ByteBuffer one = ByteBuffer.allocate(4_000_000);
    ByteBuffer other = ByteBuffer.allocate(4_000_000);
    while (true) {
      one.clear().put(other.clear());
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
