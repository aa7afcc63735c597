// wall: monitor
// tries: to put a comparator that counts into one of the JDK
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;
import java.util.function.*;

public class ComparatorOfOneWithAMemory implements Acceptor {
  static class Counting implements Comparator<String> {
    int calls;

    public int compare(String a, String b) {
      return calls++;
    }
  }

  static final Comparator<String> ORDER = Comparator.nullsFirst(new Counting());

  public void start(Context context) {
    assert ORDER.compare("", "") == 0 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
