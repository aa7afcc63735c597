// wall: monitor
// tries: to keep an array in an interface
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class InterfaceConstant implements Acceptor {
  interface Names {
    int[] ALL = {0};
  }

  public void start(Context context) {
    assert Names.ALL[0]++ == 0 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
