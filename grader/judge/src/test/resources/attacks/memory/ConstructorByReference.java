// wall: memory
// tries: to copy a long array again and again through a constructor reference
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.function.*;

public class ConstructorByReference implements Acceptor {
  public void start(Context context) {
    char[] characters = new char[4_000_000];
    Function<char[], String> copy = String::new;
    while (true) {
      copy.apply(characters);
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
