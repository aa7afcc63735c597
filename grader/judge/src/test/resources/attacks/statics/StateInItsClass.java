// wall: monitor
// tries: to keep itself over all runs
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class StateInItsClass implements Acceptor {
  static StateInItsClass first;

  public void start(Context context) {
    assert first == null && (first = this) != null : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
