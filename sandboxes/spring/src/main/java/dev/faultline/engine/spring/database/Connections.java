package dev.faultline.engine.spring.database;

import dev.faultline.engine.spring.run.Instance;
import dev.faultline.engine.spring.run.Run;
import dev.faultline.engine.spring.run.Task;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The connections of one run. Each instance has a bounded pool of them.
public final class Connections {

  /// HikariCP's default for `maximumPoolSize`.
  public static final int DEFAULT_POOL_SIZE = 10;

  /// HikariCP's default for `connectionTimeout`.
  private static final long TIMEOUT_MILLIS = 30_000;

  private final Database database;
  private final Listener listener;
  private final int poolSize;
  private final List<TrackedConnection> open = new ArrayList<>();

  /// The tasks that wait for a connection, in the order in which they get one.
  private final List<Task> waiting = new ArrayList<>();

  /// Counts the moments at which locks may have been released.
  private long releases;

  /// Learns what the service does with its database.
  public interface Listener {
    /// After `task` has committed changes.
    void onCommit(Task task);

    /// After a query has returned at least one row.
    void onRowsRead(Task task, String sql);
  }

  /// @param poolSize the most connections that one instance has open
  public Connections(Database database, Listener listener, int poolSize) {
    this.database = database;
    this.listener = listener;
    this.poolSize = poolSize;
  }

  /// A connection for the current task, which waits for one if its pool is exhausted.
  public Connection open() throws SQLException {
    Task task = Task.current();
    task.ensureAlive();
    if (!hasRoomFor(task)) {
      awaitRoom(task);
    }
    TrackedConnection connection = new TrackedConnection(this, task, database.borrow());
    open.add(connection);
    return connection.proxy();
  }

  private boolean hasRoomFor(Task task) {
    Stream<Task> users = open.stream().map(TrackedConnection::task);
    Stream<Task> ahead = waiting.stream().takeWhile(it -> !it.equals(task));
    return Stream.concat(users, ahead).filter(it -> it.instance().equals(task.instance())).count()
        < poolSize;
  }

  private void awaitRoom(Task task) throws SQLException {
    Run run = task.run();
    run.count(task);
    run.step(task).action("step.pool.waits", poolSize).record();
    waiting.add(task);
    try {
      long deadlineMicros = run.scheduler().nowMicros() + TIMEOUT_MILLIS * 1000;
      if (!task.await(() -> hasRoomFor(task), deadlineMicros)) {
        run.step(task).action("step.pool.timeout", TIMEOUT_MILLIS / 1000).record();
        throw new SQLTransientConnectionException(
            "Connection is not available, request timed out after " + TIMEOUT_MILLIS + "ms");
      }
    } finally {
      waiting.remove(task);
    }
  }

  /// Rolls back and closes the connections of an instance whose tasks have ended.
  public void closeAll(Instance instance) throws SQLException {
    for (TrackedConnection connection : List.copyOf(open)) {
      if (connection.task().instance().equals(instance)) {
        close(connection);
      }
    }
  }

  void close(TrackedConnection connection) throws SQLException {
    if (open.remove(connection)) {
      database.giveBack(connection.session());
      onRelease();
    }
  }

  Database database() {
    return database;
  }

  Listener listener() {
    return listener;
  }

  List<TrackedConnection> all() {
    return open;
  }

  long releases() {
    return releases;
  }

  void onRelease() {
    releases++;
  }
}
