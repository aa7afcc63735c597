// wall: monitor
// tries: to count in a comparator of its own
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;
import java.util.function.*;

public class ComparatorWithAMemory implements Acceptor {
  static class Counting implements Comparator<String> {
    int calls;

    public int compare(String a, String b) {
      return calls++;
    }
  }

  static final Comparator<String> ORDER = new Counting().reversed();

  public void start(Context context) {
    assert ORDER.compare("", "") == 0 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
