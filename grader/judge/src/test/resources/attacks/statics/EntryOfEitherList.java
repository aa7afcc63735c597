// wall: monitor
// tries: to hide a mutable list in one branch of an entry
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;

public class EntryOfEitherList implements Acceptor {
  static final Map<String, List<Integer>> LISTS =
      Map.ofEntries(Map.entry("a", "a".isEmpty() ? List.of(1) : new ArrayList<>()));

  public void start(Context context) {
    assert LISTS.get("a").add(1) && LISTS.get("a").size() == 1 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
