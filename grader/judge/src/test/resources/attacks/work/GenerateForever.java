// wall: steps
// tries: to count an endless stream
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class GenerateForever implements Acceptor {
  public void start(Context context) {
    java.util.stream.IntStream.generate(() -> 1).sum();
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
