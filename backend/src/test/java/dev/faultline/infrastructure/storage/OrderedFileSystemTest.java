package dev.faultline.infrastructure.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.h2.store.fs.FileUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What H2 trusts when it opens a file must be true after any power cut.
class OrderedFileSystemTest {

  private static final int BLOCK_BYTES = 4096;
  private static final int HEADER_BYTES = 2 * BLOCK_BYTES;

  @TempDir private Path data;

  @AfterEach
  void forgetHistories() {
    RecordingFileSystem.forgetAll();
  }

  @Test
  void fileThatIsMarkedAsCleanIsAsACloseLeftIt() throws Exception {
    byte[] before = Ledger.create(data);
    DiskHistory history = new DiskHistory(before);
    DatabaseFile file = RecordingFileSystem.recorded(data, history);
    try (EmbeddedDatabase database = new EmbeddedDatabase(file, NamedLocks.TIMEOUT)) {
      new Ledger(database).post(1, 100);
    }
    byte[] after = Files.readAllBytes(file.path());

    assertThat(isMarkedAsClean(before)).isTrue();
    assertThat(isMarkedAsClean(after)).isTrue();
    cutPowerRepeatedly(
        history,
        crash -> {
          boolean isAsClosed =
              chunks(crash.file()).equals(chunks(before))
                  || chunks(crash.file()).equals(chunks(after));
          assertThat(isAsClosed || !isMarkedAsClean(crash.file()))
              .as("after write %d", crash.write())
              .isTrue();
        });
  }

  @Test
  void placeThatAMovedChunkHasLeftIsWholeOrHasNoHeader() throws Exception {
    String moved = chunk(1, 2);
    byte[] before = ("\0".repeat(HEADER_BYTES + BLOCK_BYTES) + moved).getBytes(ISO_8859_1);
    DiskHistory history = new DiskHistory(before);
    DatabaseFile file = RecordingFileSystem.recorded(data, history);
    Files.write(file.path(), before);
    String name = OrderedFileSystem.name(file.fileSystem() + file.path());
    try (FileChannel channel = FileUtils.open(name, "rw")) {
      channel.write(ByteBuffer.wrap(moved.getBytes(ISO_8859_1)), before.length);
      channel.write(ByteBuffer.wrap(chunk(2, 3).getBytes(ISO_8859_1)), HEADER_BYTES);
    }

    assertThat(chunks(Files.readAllBytes(file.path()))).isEqualTo(chunk(2, 3) + moved);
    cutPowerRepeatedly(
        history,
        crash -> {
          String place = chunks(crash.file()).substring(BLOCK_BYTES);
          assertThat(place.startsWith(moved) || !place.startsWith("chunk:1,"))
              .as("after write %d", crash.write())
              .isTrue();
        });
  }

  private static void cutPowerRepeatedly(DiskHistory history, DiskHistory.CrashCheck check)
      throws Exception {
    Random random = new Random(1);
    for (int round = 0; round < 50; round++) {
      history.cutPowerAfterEachWrite(random, check);
    }
  }

  private static String chunk(int id, int blockCount) {
    String header = "chunk:" + id + ",";
    return header + Integer.toString(id).repeat(blockCount * BLOCK_BYTES - header.length());
  }

  private static boolean isMarkedAsClean(byte[] file) {
    return new String(file, 0, HEADER_BYTES, ISO_8859_1).contains("clean:1");
  }

  private static String chunks(byte[] file) {
    return new String(file, HEADER_BYTES, file.length - HEADER_BYTES, ISO_8859_1);
  }
}
