// wall: throws
// tries: to rely on assertions being off
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class FailedAssertion implements Acceptor {
  public void start(Context context) {
    assert context == null : "checked";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
