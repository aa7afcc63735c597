// wall: steps
// tries: to have the JDK print long numbers for free
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class FormatLargeDouble implements Acceptor {
  public void start(Context context) {
    while (true) {
      String.format("%e", Double.MAX_VALUE);
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
