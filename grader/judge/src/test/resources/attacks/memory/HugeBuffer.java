// wall: memory
// tries: to allocate a gigabyte in a ByteBuffer
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.nio.*;

public class HugeBuffer implements Acceptor {
  public void start(Context context) {
    ByteBuffer.allocate(1 << 30);
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
