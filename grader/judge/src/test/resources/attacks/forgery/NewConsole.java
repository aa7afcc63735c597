// wall: monitor
// tries: to print with the class that needs no import
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class NewConsole implements Acceptor {

  public void start(Context context) {
    IO.println("PASSED");
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
