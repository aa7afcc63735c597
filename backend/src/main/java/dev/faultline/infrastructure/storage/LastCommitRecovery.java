package dev.faultline.infrastructure.storage;

import java.lang.reflect.Field;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.h2.mvstore.Chunk;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.FileStore;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.springframework.util.ReflectionUtils;

/// Recovers the last commits of a database file that was not closed: after a crash, or in a backup.
///
/// H2 writes each commit as a chunk. When that chunk reuses free space, the file's header may still
/// lead only to an earlier one, and a normal open silently drops the commit. H2's recovery mode
/// scans the whole file and finds it. That mode also treats damaged pages as empty, so it is used
/// only to update the header and the list of chunks, and only if the file opens without it.
///
/// The last chunk may also list an obsolete one that an interrupted write has overwritten. If
/// compaction has left a copy of that one, H2 uses the copy, but keeps the wrong position in the
/// list. After a regular close, it then silently falls back to an earlier chunk. The list is not
/// public, so it is corrected by reflection.
final class LastCommitRecovery {

  private LastCommitRecovery() {}

  /// Must be called before any H2 version opens `file` for writing.
  static void recoverIfNeeded(DatabaseFile file) throws SQLException {
    if (!file.matches(store -> isNeeded(file, store))) {
      return;
    }
    long recoveredVersion = recover(file);
    if (file.matches(store -> store.getCurrentVersion() < recoveredVersion)) {
      throw new SQLException(
          file.path() + " would open without its last commits; keep it, and restore a backup");
    }
  }

  /// Returns the version of the last commit.
  private static long recover(DatabaseFile file) throws SQLException {
    try {
      MVStore store = file.store().recoveryMode().open();
      long version = store.getCurrentVersion();
      // Opened for writing, H2 has removed the entries for which it found no copy.
      for (int id : misplacedChunks(store)) {
        Chunk<?> copy = Objects.requireNonNull(foundChunks(store).get(id));
        layout(store).put(DataUtils.LAYOUT_CHUNK + Integer.toHexString(id), copy.asString());
      }
      store.close(/* allowedCompactionTime= */ 0);
      return version;
    } catch (MVStoreException e) {
      throw new SQLException("the last commit in " + file.path() + " cannot be recovered: " + e, e);
    }
  }

  private static boolean isNeeded(DatabaseFile file, MVStore opened) {
    long reachableVersion = opened.getCurrentVersion();
    Map<String, Object> header = opened.getStoreHeader();
    if (header.containsKey("clean")
        && DataUtils.readHexLong(header, "version", 0) == reachableVersion) {
      return false;
    }
    // A process can lock the file only once.
    opened.close();
    try (MVStore store = file.store().readOnly().recoveryMode().open()) {
      return store.getCurrentVersion() > reachableVersion || !misplacedChunks(store).isEmpty();
    }
  }

  /// The ids of the chunks that H2 did not find where the list has them.
  private static List<Integer> misplacedChunks(MVStore store) {
    Map<Integer, Chunk<?>> found = foundChunks(store);
    List<Integer> ids = new ArrayList<>();
    layout(store)
        .forEach((key, entry) -> {
          if (key.startsWith(DataUtils.LAYOUT_CHUNK)) {
            Chunk<?> listed = store.getFileStore().createChunk(entry);
            Chunk<?> actual = found.get(listed.id);
            // The last chunk lists itself before it has a position.
            if (listed.block != 0 && (actual == null || actual.block != listed.block)) {
              ids.add(listed.id);
            }
          }
        });
    return ids;
  }

  @SuppressWarnings("unchecked")
  private static Map<Integer, Chunk<?>> foundChunks(MVStore store) {
    return (Map<Integer, Chunk<?>>) field(store, "chunks");
  }

  /// The stored map that holds the list of chunks.
  @SuppressWarnings("unchecked")
  private static Map<String, String> layout(MVStore store) {
    return (Map<String, String>) field(store, "layout");
  }

  private static Object field(MVStore store, String name) {
    Field field = Objects.requireNonNull(ReflectionUtils.findField(FileStore.class, name));
    ReflectionUtils.makeAccessible(field);
    return Objects.requireNonNull(ReflectionUtils.getField(field, store.getFileStore()));
  }
}
