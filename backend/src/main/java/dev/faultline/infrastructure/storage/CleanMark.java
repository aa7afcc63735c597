package dev.faultline.infrastructure.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.h2.mvstore.DataUtils;

/// The mark by which the header of an H2 file says that it was closed regularly. H2 then trusts the
/// header, and [LastCommitRecovery] does not scan the file.
///
/// A header is a line of properties, the last of which is the checksum of the others.
final class CleanMark {

  private static final String MARK = ",clean:1";
  private static final String CHECKSUM_KEY = "fletcher";

  private CleanMark() {}

  static boolean isIn(ByteBuffer header) {
    return text(header).contains(MARK);
  }

  /// The same number of bytes without the mark; empty if `header` has none, or is damaged.
  static Optional<ByteBuffer> removedFrom(ByteBuffer header) {
    String text = text(header);
    String properties = text.split("," + CHECKSUM_KEY, 2)[0];
    if (!properties.contains(MARK) || !text.startsWith(withChecksum(properties))) {
      return Optional.empty();
    }
    byte[] line = withChecksum(properties.replace(MARK, "")).getBytes(ISO_8859_1);
    return Optional.of(ByteBuffer.allocate(header.remaining()).put(0, line));
  }

  private static String withChecksum(String properties) {
    byte[] bytes = properties.getBytes(ISO_8859_1);
    StringBuilder line = new StringBuilder(properties);
    DataUtils.appendMap(line, CHECKSUM_KEY, DataUtils.getFletcher32(bytes, 0, bytes.length));
    return line.append('\n').toString();
  }

  private static String text(ByteBuffer header) {
    return ISO_8859_1.decode(header.duplicate()).toString();
  }
}
