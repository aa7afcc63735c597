// wall: depth
// tries: to overflow the stack with a repeated group
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class DeepMatch implements Acceptor {
  public void start(Context context) {
    context.log("" + "ab".repeat(100_000).matches("(a|b)*"));
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
