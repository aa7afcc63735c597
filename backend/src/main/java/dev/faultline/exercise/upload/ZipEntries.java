package dev.faultline.exercise.upload;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.faultline.exercise.upload.UploadReadBudget.Limit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Converts between a zip file and its entries by path, in memory.
public final class ZipEntries {

  private ZipEntries() {}

  /// Unpacks all entries, and verifies their checksums. Of several with one path, the first counts.
  ///
  /// @param maxBytes of all entries together
  /// @return empty if the file exceeds a limit, which is checked before memory is spent
  /// @throws IOException if the file is damaged or encrypted
  public static Optional<Map<String, byte[]>> unpack(byte[] zip, int maxEntries, int maxBytes)
      throws IOException {
    Unpacker unpacker = new Unpacker(maxEntries, maxBytes);
    try {
      new ZipCentralDirectory(MemorySegment.ofArray(zip)).forEach(unpacker);
      return Optional.of(unpacker.entries);
    } catch (UploadReadBudget.ExceededException _) {
      return Optional.empty();
    }
  }

  /// A zip file with exactly these entries.
  public static byte[] pack(Map<String, byte[]> entries) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.setLevel(Deflater.BEST_SPEED);
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue());
      }
    }
    return bytes.toByteArray();
  }

  private static final class Unpacker implements ZipCentralDirectory.Visitor {
    private final Map<String, byte[]> entries = new LinkedHashMap<>();
    private final int maxBytes;
    private int entriesLeft;
    private long usedBytes;

    Unpacker(int maxEntries, int maxBytes) {
      this.entriesLeft = maxEntries;
      this.maxBytes = maxBytes;
    }

    @Override
    public void visit(ZipCentralDirectory.Entry entry) throws IOException {
      if (--entriesLeft < 0) {
        throw tooLarge();
      }
      byte[] content = entry.data().read(maxBytes, this::charge).orElseThrow(this::tooLarge);
      String path = new String(entry.path().toArray(JAVA_BYTE), StandardCharsets.UTF_8);
      entries.putIfAbsent(path.replace('\\', '/'), content);
    }

    private void charge(long bytes) throws UploadReadBudget.ExceededException {
      usedBytes += bytes;
      if (usedBytes > maxBytes) {
        throw tooLarge();
      }
    }

    private UploadReadBudget.ExceededException tooLarge() {
      return new UploadReadBudget.ExceededException(Limit.ARCHIVE, maxBytes >> 20);
    }
  }
}
