package dev.faultline.storage.maintenance;

import dev.faultline.cluster.NodeOptions;
import dev.faultline.storage.BackupStore;
import dev.faultline.web.ServerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/// Makes a backup of the data every few hours.
@Component
@Profile("!" + NodeOptions.CLUSTER_PROFILE)
final class DatabaseBackupTask implements MaintenanceTask {

  private static final Logger LOG = LoggerFactory.getLogger(DatabaseBackupTask.class);
  private static final Duration PACE = Duration.ofHours(8);

  /// Between looks whether one is due.
  private static final Duration AGAIN = Duration.ofHours(1);

  private final DataSource database;
  private final BackupStore copies;
  private final Clock clock;
  private Instant next;

  DatabaseBackupTask(DataSource database, ServerOptions options, Clock clock) {
    this.database = database;
    this.copies = new BackupStore(options.data());
    this.clock = clock;
    this.next = clock.instant();
  }

  @Override
  public boolean step() {
    Instant now = clock.instant();
    if (now.isBefore(next)) {
      return false;
    }
    next = now.plus(AGAIN);
    try {
      if (isDue(now) && copies.make(database, now).isEmpty()) {
        LOG.warn("the disk has no room for a copy of the data");
      }
    } catch (IOException | SQLException e) {
      LOG.error("no copy of the data could be made: {}", e.toString());
    }
    return false;
  }

  /// Restarts make no copies: they would soon take the place of all old ones.
  private boolean isDue(Instant now) throws IOException {
    List<Path> all = copies.all();
    return all.isEmpty()
        || Files.getLastModifiedTime(all.getFirst()).toInstant().plus(PACE).isBefore(now);
  }
}
