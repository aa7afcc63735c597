// wall: steps
// tries: to checksum a long array again and again
import dev.faultline.api.*;
import dev.faultline.engine.consensus.api.*;
import java.util.zip.*;

public class ChecksumOfLongArray implements Acceptor {
  public void start(Context context) {
    byte[] bytes = new byte[8_000_000];
    Checksum crc = new CRC32();
    while (true) {
      crc.update(bytes);
    }
  }

  public void onPrepare(NodeId from, Prepare prepare, Context context) {}

  public void onAccept(NodeId from, Accept accept, Context context) {}
}
