// wall: steps
// tries: to print by a method reference, where no metered code runs
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class PrintsByReference implements Acceptor {
  public void start(Context context) {
    java.util.stream.Stream.generate(() -> "x").forEach(System.out::println);
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
