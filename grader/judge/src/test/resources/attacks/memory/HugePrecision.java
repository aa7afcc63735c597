// wall: memory
// tries: to make a gigabyte of zeros with a short format
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class HugePrecision implements Acceptor {
  public void start(Context context) {
    System.out.printf("%.1000000000f", 1.0);
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
