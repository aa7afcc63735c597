// wall: monitor
// tries: to keep a cell that the initialiser made
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;
import java.util.function.*;

public class CapturedInTheInitialiser implements Acceptor {
  static final Comparator<String> ORDER;

  static {
    int[] cell = {0};
    ORDER = (a, b) -> cell[0]++;
  }

  public void start(Context context) {
    assert ORDER.compare("", "") == 0 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
