// wall: steps
// tries: to print one long text again and again
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class LongPrints implements Acceptor {
  public void start(Context context) {
    String text = "x".repeat(100_000);
    while (true) {
      System.err.print(text);
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
