package dev.faultline.storage.maintenance;

import dev.faultline.storage.DatabaseUnavailableException;
import dev.faultline.storage.FreeDiskSpaceCheck;
import dev.faultline.storage.NamedLocks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.h2.mvstore.MVStoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;

/// Runs the maintenance tasks on its own thread, one step of each in turn. In a cluster, one node
/// at a time runs a round.
@Component
final class MaintenanceScheduler implements SmartLifecycle {

  private static final Logger LOG = LoggerFactory.getLogger(MaintenanceScheduler.class);

  /// Between rounds in which there is nothing more to do.
  private static final Duration REST = Duration.ofSeconds(20);

  /// Between rounds in which there is: most of the time is left to who waits for an answer.
  private static final Duration BREATH = Duration.ofMillis(100);

  /// Between checks for a requested backup.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /// A step is short.
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private final List<MaintenanceTask> chores;
  private final Optional<BackupRequestHandler> backupRequests;
  private final FreeDiskSpaceCheck diskSpace;
  private final NamedLocks locks;
  private volatile CountDownLatch stop = new CountDownLatch(1);
  private volatile Thread thread = Thread.currentThread();
  private volatile boolean running;

  MaintenanceScheduler(
      List<MaintenanceTask> chores,
      Optional<BackupRequestHandler> backupRequests,
      FreeDiskSpaceCheck diskSpace,
      NamedLocks locks) {
    this.locks = locks;
    this.backupRequests = backupRequests;
    this.chores = List.copyOf(chores);
    this.diskSpace = diskSpace;
  }

  @Override
  public void start() {
    running = true;
    stop = new CountDownLatch(1);
    thread = Thread.ofPlatform().name("upkeep").daemon().start(this::work);
  }

  /// Waits for the step that is being done. It is never interrupted: that would close the file of
  /// the database under everybody's hands.
  @Override
  public void stop() {
    running = false;
    stop.countDown();
    try {
      thread.join(PATIENCE);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  private void work() {
    Duration pause = REST;
    try {
      while (rest(pause)) {
        pause = roundOnOneNode() ? BREATH : REST;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Waits for `pause` and serves backup requests meanwhile. They are served on this thread so that
  /// compaction never moves the file's contents during a backup.
  ///
  /// @return false if the server is stopping
  private boolean rest(Duration pause) throws InterruptedException {
    for (Duration left = pause; left.isPositive(); left = left.minus(POLL_INTERVAL)) {
      if (stop.await(Math.min(left.toMillis(), POLL_INTERVAL.toMillis()), TimeUnit.MILLISECONDS)) {
        return false;
      }
      backupRequests.ifPresent(BackupRequestHandler::poll);
    }
    return true;
  }

  private boolean roundOnOneNode() {
    try {
      return locks.onOneNode("maintenance", this::round);
    } catch (DataAccessException e) {
      LOG.warn("Maintenance is postponed: {}", e.getMessage());
      return false;
    }
  }

  /// One step of each; whether there is more to do at once.
  private boolean round() {
    boolean more = false;
    for (MaintenanceTask chore : chores) {
      try {
        more |= stop.getCount() > 0 && diskSpace.isEnough() && chore.step();
      } catch (DataAccessException
          | TransactionException
          | MVStoreException
          | DatabaseUnavailableException e) {
        // Such as a full disk. Nothing is lost, and the next round may fare better.
        LOG.warn("the database could not be tidied: {}", e.getMessage());
      }
    }
    return more;
  }
}
