// wall: monitor
// tries: to keep a list behind a method reference
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.*;
import java.util.function.*;

public class MethodOfAnObject implements Acceptor {
  static final Predicate<String> NOTES = new HashSet<String>()::add;

  public void start(Context context) {
    assert NOTES.test("run") : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
