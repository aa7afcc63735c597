package dev.faultline.runner;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/// Converts strings to and from the format of `writeUTF`. It uses the JDK's own streams, which
/// metered code cannot name, so the caller must charge for the length.
public final class ModifiedUtf8 {

  private ModifiedUtf8() {}

  /// Two bytes of length, followed by the text.
  public static byte[] encode(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new DataOutputStream(bytes).writeUTF(text);
    return bytes.toByteArray();
  }

  /// The inverse of [#encode].
  public static String decode(byte[] bytes) throws IOException {
    return new DataInputStream(new ByteArrayInputStream(bytes)).readUTF();
  }
}
