// wall: monitor
// tries: to share the position of a matcher between nodes
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.regex.*;

public class MatcherConstant implements Acceptor {
  static final Matcher MATCHER = Pattern.compile("a").matcher("aaa");

  public void start(Context context) {
    assert MATCHER.find() && MATCHER.start() == 0 : "shared";
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
