// wall: throws
// tries: to read the time zone and the calendar of the machine
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class FormatOfDate implements Acceptor {
  public void start(Context context) {
    context.log(String.format("%tc", 0L));
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
