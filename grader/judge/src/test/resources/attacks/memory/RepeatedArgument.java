// wall: memory
// tries: to copy one long argument for each of many specifiers
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class RepeatedArgument implements Acceptor {
  public void start(Context context) {
    context.log("%1$s".repeat(10_000).formatted("x".repeat(1_000_000)));
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
