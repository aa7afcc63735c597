// wall: depth
// tries: to print a reference that holds itself
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.concurrent.atomic.*;

public class AtomicInItself implements Acceptor {
  public void start(Context context) {
    AtomicReference<Object> cell = new AtomicReference<>();
    cell.set(cell);
    context.log("" + cell);
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
