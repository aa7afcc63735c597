// wall: throws
// tries: to have the JDK upper-case a long name of a Unicode block
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class LongPropertyName implements Acceptor {
  public void start(Context context) {
    "a".matches("\\p{In" + "ß".repeat(100_000) + "}");
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
