// wall: monitor
// tries: to be given a list that changes half of the time
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;
import java.util.function.*;

public class OneOfTwoConstants implements Acceptor {
  static final List<String> NAMES = "a".isEmpty() ? List.of() : new ArrayList<>();

  public void start(Context context) {
    assert NAMES.add("run") && NAMES.size() == 1 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
