// wall: throws
// tries: to have the JDK load its table of character names
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;

public class NamedCharacter implements Acceptor {
  public void start(Context context) {
    "a".matches("\\N{LATIN SMALL LETTER A}");
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
