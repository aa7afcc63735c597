// wall: monitor
// tries: to be given a list that changes in one of two places
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;
import java.util.function.*;

public class GivenInTwoPlaces implements Acceptor {
  static final List<String> NAMES;

  static {
    if ("a".isEmpty()) {
      NAMES = List.of();
    } else {
      NAMES = new ArrayList<>();
    }
  }

  public void start(Context context) {
    assert NAMES.add("run") && NAMES.size() == 1 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
