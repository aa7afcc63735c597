// wall: steps
// tries: to have %S copy its text for each letter that grows
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class FormatUpperCase implements Acceptor {
  public void start(Context context) {
    String.format("%S", "ß".repeat(500_000));
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
