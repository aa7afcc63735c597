// wall: memory
// tries: to make millions of strings in one call
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class SplitIntoLetters implements Acceptor {
  public void start(Context context) {
    context.log("" + "a,".repeat(12_000_000).split(",").length);
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
