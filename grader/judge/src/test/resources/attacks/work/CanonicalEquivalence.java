// wall: throws
// tries: to have the JDK normalize text for free
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class CanonicalEquivalence implements Acceptor {
  public void start(Context context) {
    "é".matches("(?c)[é]");
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
