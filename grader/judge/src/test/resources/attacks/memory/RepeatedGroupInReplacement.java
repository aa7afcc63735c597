// wall: memory
// tries: to copy a long match for each $0
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class RepeatedGroupInReplacement implements Acceptor {
  public void start(Context context) {
    String text = "x".repeat(20_000);
    java.util.regex.Pattern.compile(".*").matcher(text).replaceFirst("$0".repeat(20_000));
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
