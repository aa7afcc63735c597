// wall: throws
// tries: to read an identity hash code through %s; it throws if the text is only the class name
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class FormatOfArray implements Acceptor {
  public void start(Context context) {
    String text = String.format("%s", new int[1]);
    if (text.equals("int[]")) {
      throw new IllegalStateException(text);
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
