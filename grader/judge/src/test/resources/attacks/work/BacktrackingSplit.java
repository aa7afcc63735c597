// wall: steps
// tries: to backtrack exponentially in split
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class BacktrackingSplit implements Acceptor {
  public void start(Context context) {
    context.log("" + "a".repeat(60).split("(.*a){25}b").length);
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
