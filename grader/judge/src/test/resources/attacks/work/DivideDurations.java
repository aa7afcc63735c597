// wall: steps
// tries: to have the JDK divide big decimals for free
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.time.*;

public class DivideDurations implements Acceptor {
  public void start(Context context) {
    Duration time = Duration.ofSeconds(Long.MAX_VALUE / 2, 7);
    while (true) {
      time.dividedBy(7);
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
