// wall: monitor
// tries: to be given a list that changes the other half of the time
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;
import java.util.function.*;

public class OtherOfTwoConstants implements Acceptor {
  static final List<String> NAMES = "".isEmpty() ? new ArrayList<>() : List.of();

  public void start(Context context) {
    assert NAMES.add("run") && NAMES.size() == 1 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
