package dev.faultline.engine.spring.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Map;

/// Holds the tables of a [Database]. It is an [InMemoryH2], except in comparisons with a real
/// server.
public interface SqlServer extends AutoCloseable {

  /// A connection of the unprivileged user that owns the tables. Its statements wait for locks
  /// through [LockWaits].
  ///
  /// @param id by which the server names the holder of a lock
  record Session(Connection connection, int id) {}

  Session open() throws SQLException;

  /// The one connection of a user with a schema of its own, which may also read the service's.
  default Connection openOutside() throws SQLException {
    throw new SQLFeatureNotSupportedException("this server has no schema for ledgers");
  }

  /// Deletes all rows, and restarts the counters. The tables no longer change afterwards.
  void empty() throws SQLException;

  /// The text of each row, committed or not, under the name of its table and its first column. It
  /// only illustrates a run.
  Map<String, String> state();

  @Override
  void close();
}
