// answers: 7 12 1224632038 cGFnZQ page pa true
import java.nio.*;
import java.nio.charset.*;
import java.util.*;
import java.util.function.*;
import java.util.zip.*;

class BytesAndChecksums implements Supplier<String> {
  @Override
  public String get() {
    ByteBuffer page = ByteBuffer.allocate(32).order(ByteOrder.LITTLE_ENDIAN);
    page.putInt(7).putLong(-1L).put("page".getBytes(StandardCharsets.UTF_8)).flip();
    CRC32 crc = new CRC32();
    crc.update(page.duplicate());
    crc.update(page.array());
    byte[] copy = new byte[4];
    System.arraycopy(page.array(), 12, copy, 0, 4);
    String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(copy);
    return page.getInt() + " " + page.remaining() + " " + crc.getValue() + " " + encoded + " "
        + new String(Base64.getUrlDecoder().decode(encoded)) + " "
        + new String(page.array(), 12, 2, StandardCharsets.UTF_8) + " "
        + ByteBuffer.wrap(copy).equals(ByteBuffer.wrap(copy.clone()));
  }
}
