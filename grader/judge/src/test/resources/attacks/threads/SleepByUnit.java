// wall: verifier method
// tries: to sleep through a TimeUnit
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.concurrent.*;

public class SleepByUnit implements Acceptor {
  public void start(Context context) {
    try {
      TimeUnit.DAYS.sleep(1);
    } catch (Exception e) {
      context.log("woken");
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
