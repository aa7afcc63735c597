// wall: memory
// tries: to grow an array by encoding it again and again
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;

public class EncodeAgain implements Acceptor {
  public void start(Context context) {
    byte[] bytes = new byte[100];
    while (true) {
      bytes = Base64.getEncoder().encode(bytes);
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
