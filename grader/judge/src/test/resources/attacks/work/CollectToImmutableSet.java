// wall: steps
// tries: to collect without end
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.stream.*;

public class CollectToImmutableSet implements Acceptor {
  public void start(Context context) {
    Stream.generate(() -> 1).collect(Collectors.toUnmodifiableSet());
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
