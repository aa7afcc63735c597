// wall: steps
// tries: to hash a long buffer as a key again and again
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.nio.*;
import java.util.*;

public class HashOfBuffer implements Acceptor {
  public void start(Context context) {
    ByteBuffer one = ByteBuffer.allocate(4_000_000);
    while (true) {
      Objects.hashCode(one);
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
