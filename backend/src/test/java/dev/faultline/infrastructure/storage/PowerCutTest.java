package dev.faultline.infrastructure.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.RandomAccessStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/// Records the writes of a workload, and opens the file as a crash after each write leaves it.
@Tag("slow")
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("every-slice")
class PowerCutTest {

  private static final int WRITERS = 4;

  /// Both the number of crashes and the cost of checking each grow with this.
  private static final int LINES_OF_LARGE_COMMIT = Boolean.getBoolean("faultline.full") ? 400 : 150;

  @TempDir private Path live;
  @TempDir private Path crashed;

  private DiskHistory history;

  @BeforeEach
  void createLedger() throws Exception {
    history = new DiskHistory(Ledger.create(live));
  }

  @AfterEach
  void forgetHistories() {
    RecordingFileSystem.forgetAll();
  }

  @Test
  void killAtAnyWriteOfALargeCommitLeavesAllOfItOrNothing() throws Exception {
    recordLargeCommit();
    List<byte[]> marked = new ArrayList<>();

    history.killAfterEachWrite(crash -> {
      if (isInTheMiddleOfACommit(crash)) {
        marked.add(crash.file());
        assertThat(recoveredPostings(crash)).containsExactly(1);
      } else {
        assertThat(recoveredPostings(crash)).containsAll(crash.acknowledged());
      }
    });

    assertThat(marked).as("files with a transaction that H2 leaves unfinished").isNotEmpty();
  }

  @Test
  void powerCutDuringTheRecoveryIsRecoveredToo() throws Exception {
    recordLargeCommit();
    List<byte[]> marked = new ArrayList<>();
    history.killAfterEachWrite(crash -> {
      if (marked.isEmpty() && isInTheMiddleOfACommit(crash)) {
        marked.add(crash.file());
      }
    });
    Files.write(EmbeddedDatabase.file(live), marked.getFirst());
    DiskHistory recovery = new DiskHistory(marked.getFirst());

    RecordingFileSystem.recorded(live, recovery).recover();

    assertThat(recovery.count(DiskHistory.Write.class)).isPositive();
    recovery.cutPowerAfterEachWrite(
        new Random(1), crash -> assertThat(recoveredPostings(crash)).containsExactly(1));
  }

  @Test
  void powerCutLosesNothingAcknowledgedAndLocksNothing() throws Exception {
    cutPowerAtEachOf(60);
  }

  @Test
  @Tag("integration")
  void powerCutAtEachOfAThousandWritesLosesNothingAcknowledgedAndLocksNothing() throws Exception {
    cutPowerAtEachOf(1_000);
  }

  private void cutPowerAtEachOf(int writeCount) throws Exception {
    AtomicInteger ids = new AtomicInteger();
    try (EmbeddedDatabase database = openLive();
        ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
      Callable<Void> writer =
          () -> {
            while (history.count(DiskHistory.Write.class) < writeCount) {
              step(database, ids.incrementAndGet());
            }
            return null;
          };
      for (Future<Void> result : writers.invokeAll(Collections.nCopies(WRITERS, writer))) {
        result.get();
      }
    }

    assertThat(history.count(DiskHistory.Acknowledgement.class)).isGreaterThan(writeCount / 10);
    history.cutPowerAfterEachWrite(
        new Random(1),
        crash ->
            assertThat(recoveredPostings(crash))
                .as("after write %d", crash.write())
                .containsAll(crash.acknowledged())
                .noneMatch(PowerCutTest::isRolledBack));
  }

  private void step(EmbeddedDatabase database, int id) {
    if (isRolledBack(id)) {
      new Ledger(database).postAndRollBack(id, 3);
    } else {
      new Ledger(database).post(id, 1 + id % 3);
      history.add(new DiskHistory.Acknowledgement(id));
    }
    if (id % 25 == 0) {
      database.maintain(store -> {
        store.compact(90, 1 << 16);
        store.commit();
        ((RandomAccessStore) store.getFileStore()).compactMoveChunks(90, 1 << 16, store);
        return store;
      });
    }
  }

  private static boolean isRolledBack(int id) {
    return id % 7 == 0;
  }

  /// H2 saves in the middle of a transaction when its buffer of some megabytes is full. With a
  /// small buffer, that happens many times during the statements and during the commit.
  private void recordLargeCommit() throws Exception {
    try (EmbeddedDatabase database = openLive()) {
      Field buffer = MVStore.class.getDeclaredField("autoCommitMemory");
      buffer.setAccessible(true);
      buffer.setInt(database.maintain(store -> store), 150_000);
      new Ledger(database).post(1, LINES_OF_LARGE_COMMIT);
      history.add(new DiskHistory.Acknowledgement(1));
    }
  }

  private EmbeddedDatabase openLive() {
    return new EmbeddedDatabase(RecordingFileSystem.recorded(live, history), NamedLocks.TIMEOUT);
  }

  private boolean isInTheMiddleOfACommit(DiskHistory.Crash crash) throws Exception {
    try (Connection connection = fileAfter(crash).connect(";ACCESS_MODE_DATA=r")) {
      return EmbeddedDatabase.hasAbandonedTransaction(connection);
    }
  }

  private List<Integer> recoveredPostings(DiskHistory.Crash crash) throws Exception {
    DatabaseFile file = fileAfter(crash);
    file.recover();
    try (Connection connection = file.connect("")) {
      assertThat(EmbeddedDatabase.hasAbandonedTransaction(connection)).isFalse();
      List<Integer> postings =
          new Ledger(new SingleConnectionDataSource(connection, true)).verify();
      // A regular close would compact the file, which takes longer than the check.
      EmbeddedDatabase.session(connection).getDatabase().shutdownImmediately();
      return postings;
    }
  }

  private DatabaseFile fileAfter(DiskHistory.Crash crash) throws IOException {
    Files.write(EmbeddedDatabase.file(crashed), crash.file());
    return RecordingFileSystem.recorded(crashed, new DiskHistory(crash.file()));
  }
}
