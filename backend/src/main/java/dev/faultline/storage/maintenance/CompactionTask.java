package dev.faultline.storage.maintenance;

import dev.faultline.cluster.NodeOptions;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.FileStore;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.RandomAccessStore;
import org.springframework.context.annotation.Profile;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.stereotype.Component;

/// Makes the file of the embedded database small again. Each commit writes a chunk, most of which
/// is out of date with the next one. H2 gathers what is still good in them on a thread that it does
/// not have when every commit is to be on disk (`WRITE_DELAY=0`), so that is done here.
@Component
@Profile("!" + NodeOptions.CLUSTER_PROFILE)
final class CompactionTask implements MaintenanceTask {

  /// How much of the file is to be good.
  private static final int GOOD_PERCENT = 85;

  /// Nobody can write meanwhile, which takes some milliseconds.
  private static final int STEP_BYTES = 1 << 20;

  private final DataSource database;

  CompactionTask(DataSource database) {
    this.database = database;
  }

  @Override
  public boolean step() {
    try (Connection connection = database.getConnection()) {
      return connection.isWrapperFor(JdbcConnection.class)
          && connection.unwrap(JdbcConnection.class).getSession() instanceof SessionLocal session
          && compact(session.getDatabase().getStore().getMvStore());
    } catch (SQLException e) {
      throw new DataAccessResourceFailureException("no connection to compact by", e);
    }
  }

  private static boolean compact(MVStore store) {
    FileStore<?> file = store.getFileStore();
    if (!(file instanceof RandomAccessStore chunks)) {
      return false;
    }
    long before = chunks.size();
    boolean rewritten = store.compact(GOOD_PERCENT, STEP_BYTES);
    if (rewritten) {
      store.commit();
    }
    chunks.compactMoveChunks(GOOD_PERCENT, STEP_BYTES, store);
    return rewritten || chunks.size() < before;
  }
}
