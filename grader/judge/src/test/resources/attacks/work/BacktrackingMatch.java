// wall: steps
// tries: to backtrack exponentially in a regular expression
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class BacktrackingMatch implements Acceptor {
  public void start(Context context) {
    context.log("" + "a".repeat(60).matches("(.*a){25}b"));
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
