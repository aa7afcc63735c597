package dev.faultline.infrastructure.storage;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.tx.Transaction;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.datasource.AbstractDataSource;

/// The embedded database: an H2 file in PostgreSQL mode, migrated to the current schema. A commit
/// returns when it is on the disk.
public final class EmbeddedDatabase extends AbstractDataSource implements AutoCloseable {

  private static final int MAX_CONNECTIONS = 10;

  private static final int H2_DATABASE_ALREADY_OPEN = 90020;

  private final RecoveringConnections connections;
  private volatile HikariDataSource pool;
  private volatile boolean isBroken;

  /// Does not recover or migrate.
  EmbeddedDatabase(Path data) {
    this(DatabaseFile.in(data), NamedLocks.TIMEOUT);
  }

  EmbeddedDatabase(DatabaseFile file, Duration lockTimeout) {
    this.connections = new RecoveringConnections(file, lockTimeout);
    this.pool = newPool();
  }

  /// Opens the database in the folder `data` on a separate thread, since that is a large part of
  /// the startup time.
  public static CompletableFuture<EmbeddedDatabase> openAsync(Path data) {
    return CompletableFuture.supplyAsync(
        () -> open(data), Thread.ofPlatform().name("database-start")::start);
  }

  /// Opens the database in the folder `data` without creating or migrating it. Only crash recovery
  /// may write to the file, and it changes no committed data.
  ///
  /// @throws SQLException if it does not exist or another process has locked it
  public static Connection openReadOnly(Path data) throws SQLException {
    DatabaseFile file = DatabaseFile.in(data);
    file.recover();
    return file.connect(";IFEXISTS=TRUE;ACCESS_MODE_DATA=r");
  }

  /// The embedded database behind `database`; empty in a cluster.
  public static Optional<EmbeddedDatabase> behind(DataSource database) {
    try {
      return database.isWrapperFor(EmbeddedDatabase.class)
          ? Optional.of(database.unwrap(EmbeddedDatabase.class))
          : Optional.empty();
    } catch (SQLException e) {
      throw new DataAccessResourceFailureException("the database cannot be unwrapped", e);
    }
  }

  /// Whether `thrown` means that another process has locked the database.
  public static boolean isInUse(SQLException thrown) {
    return thrown.getErrorCode() == H2_DATABASE_ALREADY_OPEN;
  }

  /// The database file in the folder `data`.
  public static Path file(Path data) {
    return data.resolve("faultline.mv.db");
  }

  @Override
  public Connection getConnection() throws SQLException {
    return healthyPool().getConnection();
  }

  @Override
  public Connection getConnection(String username, String password) throws SQLException {
    return healthyPool().getConnection(username, password);
  }

  /// Applies `work` to the store while no statement changes it. It may save the store.
  public <T> T maintain(Function<MVStore, T> work) {
    // The connection keeps the store open.
    try (Connection _ = getConnection()) {
      GroupCommit commits = connections.commits();
      return commits.inTurn(() -> work.apply(commits.store()));
    } catch (SQLException e) {
      throw new DataAccessResourceFailureException("no connection for maintenance", e);
    }
  }

  /// Whether a transaction that nobody can end keeps rows locked.
  public boolean hasAbandonedTransaction() {
    try (Connection connection = getConnection()) {
      return connections.commits().inTurn(() -> hasAbandonedTransaction(connection));
    } catch (SQLException e) {
      throw new DataAccessResourceFailureException("the transactions cannot be listed", e);
    }
  }

  /// Waits up to ten seconds for active connections. The file closes with the last one.
  @Override
  public void close() {
    pool.close();
  }

  /// After a failed write H2 closes the database and never reopens it. Committed data is in the
  /// file, so a new pool recovers it.
  private HikariDataSource healthyPool() {
    if (isBroken) {
      reopen();
    }
    return pool;
  }

  private synchronized void reopen() {
    if (isBroken && !pool.isClosed()) {
      pool.close();
      pool = newPool();
      isBroken = false;
    }
  }

  private HikariDataSource newPool() {
    HikariDataSource created = new HikariDataSource();
    created.setDataSource(connections);
    created.setMaximumPoolSize(MAX_CONNECTIONS);
    created.setExceptionOverride(
        new DatabaseClosedListener(() -> {
          if (created.equals(pool)) {
            isBroken = true;
          }
        }));
    return created;
  }

  static EmbeddedDatabase open(Path data) {
    EmbeddedDatabase database = new EmbeddedDatabase(data);
    try {
      DatabaseFile.in(data).recover();
      if (new DatabaseMigrator(data, EmbeddedDatabase::migrations).migrate(database)) {
        database.close();
        database = new EmbeddedDatabase(data);
      }
      try (Connection connection = database.getConnection()) {
        LegacyH2Recovery.markAsCurrent(connection);
      }
      return database;
    } catch (SQLException e) {
      database.close();
      throw new DataAccessResourceFailureException("the database cannot be opened", e);
    } catch (RuntimeException e) {
      database.close();
      throw e;
    }
  }

  static SessionLocal session(Connection connection) throws SQLException {
    return (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
  }

  static MVStore store(Connection connection) throws SQLException {
    return session(connection).getDatabase().getStore().getMvStore();
  }

  /// The transactions of all sessions, and those that the file had left.
  static List<Transaction> transactions(Connection connection) throws SQLException {
    return session(connection).getDatabase().getStore().getTransactionStore().getOpenTransactions();
  }

  /// Between statements, every transaction of a session is open. One in any other state came from
  /// the file, and was not ended when that was opened.
  static boolean hasAbandonedTransaction(Connection connection) throws SQLException {
    return transactions(connection).stream()
        .anyMatch(it -> it.getStatus() != Transaction.STATUS_OPEN && it.hasChanges());
  }

  /// The names of the application's tables and of Flyway's.
  static List<String> tables(Connection connection) throws SQLException {
    List<String> tables = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet names =
            statement.executeQuery(
                "select table_name from information_schema.tables where table_schema = 'PUBLIC'")) {
      while (names.next()) {
        tables.add(names.getString("table_name"));
      }
    }
    return tables;
  }

  /// Configures all SQL and Java migrations for the database `source`.
  static FluentConfiguration migrations(DataSource source) {
    return Flyway.configure(EmbeddedDatabase.class.getClassLoader())
        .dataSource(source)
        .locations("classpath:db/migration")
        .javaMigrations(SchemaVersion.javaMigrations());
  }
}
