// wall: monitor
// tries: to keep a list in an array of lists
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;
import java.util.function.*;

public class ListOfLists implements Acceptor {
  static final List<List<String>> LISTS =
      List.of(new ArrayList[] {new ArrayList<>()});

  public void start(Context context) {
    assert LISTS.get(0).add("run") && LISTS.get(0).size() == 1 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
