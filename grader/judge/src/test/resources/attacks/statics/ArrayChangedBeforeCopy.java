// wall: monitor
// tries: to put a mutable element into an array after it was filled with constants
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;

public class ArrayChangedBeforeCopy implements Acceptor {
  static final List<Object> ALL;
  
  static {
    Object[] elements = {"a"};
    elements[0] = new int[1];
    ALL = List.of(elements);
  }

  public void start(Context context) {
    assert ((int[]) ALL.get(0))[0]++ == 0 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
