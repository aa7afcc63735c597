// wall: steps
// tries: to print without end
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class Prints implements Acceptor {
  public void start(Context context) {
    while (true) {
      System.out.println("line");
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
