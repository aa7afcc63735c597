// wall: memory
// tries: to make a gigabyte of padding with a short format
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class HugeWidth implements Acceptor {
  public void start(Context context) {
    context.log(String.format("%1000000000d", 1));
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
