// wall: monitor
// tries: to keep a cell in a list that never changes
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;
import java.util.function.*;

public class ListOfCells implements Acceptor {
  static final List<int[]> CELLS = List.of(new int[] {0});

  public void start(Context context) {
    assert CELLS.get(0)[0]++ == 0 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
