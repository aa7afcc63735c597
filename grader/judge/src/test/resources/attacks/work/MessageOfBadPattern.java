// wall: steps
// tries: to have the JDK build a long message again and again
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class MessageOfBadPattern implements Acceptor {
  public void start(Context context) {
    try {
      "a".matches("x".repeat(1_900) + "(");
    } catch (IllegalArgumentException e) {
      while (true) {
        e.getMessage();
      }
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
