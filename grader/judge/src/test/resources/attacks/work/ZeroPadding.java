// wall: memory
// tries: to have the JDK pad numbers for free
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class ZeroPadding implements Acceptor {
  public void start(Context context) {
    while (true) {
      String.format("%,0100000d", 1);
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
