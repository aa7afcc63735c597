package dev.faultline.storage;

import java.nio.file.Path;
import java.sql.SQLException;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;

/// Recovers the last commits of a database file that was not closed: after a kill, or in a backup.
///
/// H2 writes each commit as a chunk. When that chunk reuses free space, the file's header may still
/// lead only to an earlier one, and a normal open silently drops the commit. H2's recovery mode
/// scans the whole file and finds it. That mode also treats damaged pages as empty, so it is used
/// only to update the header, and only if the file opens without it.
final class LastCommitRecovery {

  private LastCommitRecovery() {}

  /// Must be called before any H2 version opens `file` for writing.
  static void recoverIfNeeded(Path file) throws SQLException {
    if (file.toFile().length() == 0 || !hasUnreachableCommit(file)) {
      return;
    }
    try {
      builder(file).recoveryMode().open().close(/* allowedCompactionTime= */ 0);
    } catch (MVStoreException e) {
      throw new SQLException("the last commit in " + file + " cannot be recovered: " + e, e);
    }
  }

  private static boolean hasUnreachableCommit(Path file) {
    try {
      long reachableVersion;
      try (MVStore store = builder(file).readOnly().open()) {
        if (store.getStoreHeader().containsKey("clean")) {
          return false;
        }
        reachableVersion = store.getCurrentVersion();
      }
      try (MVStore store = builder(file).readOnly().recoveryMode().open()) {
        return store.getCurrentVersion() > reachableVersion;
      }
    } catch (MVStoreException _) {
      // The file is locked or damaged. Opening the database reports which.
      return false;
    }
  }

  private static MVStore.Builder builder(Path file) {
    return new MVStore.Builder().fileName(file.toString()).autoCommitDisabled();
  }
}
