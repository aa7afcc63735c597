// wall: steps
// tries: to fill a long array with random bytes again and again
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;

public class BytesOfSeededRandom implements Acceptor {
  public void start(Context context) {
    byte[] bytes = new byte[1_000_000];
    Random random = new Random(1);
    while (true) {
      random.nextBytes(bytes);
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
