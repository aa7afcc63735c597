package dev.faultline.storage;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.datasource.AbstractDataSource;

/// The embedded database: H2 in a file, spoken to as PostgreSQL, brought to the newest shape.
public final class EmbeddedDatabase extends AbstractDataSource implements AutoCloseable {

  /// Without `WRITE_DELAY=0` a kill loses what was acknowledged in the last half second. H2 does
  /// not close itself when the process is told to end, since requests are answered then: we do,
  /// last.
  private static final String OPTIONS =
      ";MODE=PostgreSQL;CASE_INSENSITIVE_IDENTIFIERS=TRUE;DEFAULT_NULL_ORDERING=HIGH;WRITE_DELAY=0"
          + ";DB_CLOSE_ON_EXIT=FALSE";

  /// An interrupt in the middle of a statement closes every other kind of file that H2 knows, and
  /// with it the database.
  private static final String FILES = "async:";

  private static final int MAX_CONNECTIONS = 10;

  private static final int H2_DATABASE_ALREADY_OPEN = 90020;

  private final Path data;
  private volatile HikariDataSource pool;
  private volatile boolean isBroken;

  /// Does not migrate.
  EmbeddedDatabase(Path data) {
    this.data = data;
    this.pool = pool();
  }

  /// Opens the database in the folder `data` on a thread of its own, since that takes a good part
  /// of the start.
  public static CompletableFuture<EmbeddedDatabase> opening(Path data) {
    return CompletableFuture.supplyAsync(
        () -> open(data), Thread.ofPlatform().name("database-start")::start);
  }

  /// The database in the folder `data` for reading alone: nothing is made or migrated. Only crash
  /// recovery may write to the file, and it changes no committed data.
  ///
  /// @throws SQLException when there is none, or another process has it
  public static Connection openedForReading(Path data) throws SQLException {
    recover(data);
    return DriverManager.getConnection(
        url(data) + ";IFEXISTS=TRUE;ACCESS_MODE_DATA=r;TRACE_LEVEL_FILE=0", "faultline", "");
  }

  /// Whether `thrown` says that another process has the database.
  public static boolean isInUse(SQLException thrown) {
    return thrown.getErrorCode() == H2_DATABASE_ALREADY_OPEN;
  }

  /// Where the database in the folder `data` is kept.
  public static Path file(Path data) {
    return data.resolve("faultline.mv.db");
  }

  @Override
  public Connection getConnection() throws SQLException {
    return sound().getConnection();
  }

  @Override
  public Connection getConnection(String username, String password) throws SQLException {
    return sound().getConnection(username, password);
  }

  /// Lets those who use it come to their end, for ten seconds at most, and closes the file with the
  /// last of them.
  @Override
  public void close() {
    pool.close();
  }

  /// The pool. H2 closes a database of which it could not write a part, and never opens it again by
  /// itself; what was committed is in the file, and is there again with a new pool.
  private HikariDataSource sound() {
    if (isBroken) {
      reopen();
    }
    return pool;
  }

  private synchronized void reopen() {
    if (isBroken && !pool.isClosed()) {
      pool.close();
      pool = pool();
      isBroken = false;
    }
  }

  private HikariDataSource pool() {
    HikariDataSource made = new HikariDataSource();
    made.setJdbcUrl(url(data));
    made.setUsername("faultline");
    made.setPassword("");
    made.setMaximumPoolSize(MAX_CONNECTIONS);
    made.setExceptionOverride(
        new DatabaseClosedListener(() -> {
          if (made.equals(pool)) {
            isBroken = true;
          }
        }));
    return made;
  }

  static String url(Path data) {
    return "jdbc:h2:" + FILES + data.toAbsolutePath().resolve("faultline") + OPTIONS;
  }

  static EmbeddedDatabase open(Path data) {
    EmbeddedDatabase database = new EmbeddedDatabase(data);
    try {
      recover(data);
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

  private static void recover(Path data) throws SQLException {
    LastCommitRecovery.recoverIfNeeded(file(data));
    LegacyH2Recovery.recoverIfNeeded(data);
  }

  /// The names of the application's tables and of Flyway's.
  static List<String> tables(Connection connection) throws SQLException {
    List<String> tables = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet names =
            statement.executeQuery(
                "select table_name from information_schema.tables where table_schema = 'PUBLIC'")) {
      while (names.next()) {
        tables.add(names.getString(1));
      }
    }
    return tables;
  }

  /// All migrations, for the database `source`: those in SQL, and those that have to read what is
  /// stored.
  static FluentConfiguration migrations(DataSource source) {
    return Flyway.configure(EmbeddedDatabase.class.getClassLoader())
        .dataSource(source)
        .locations("classpath:db/migration")
        .javaMigrations(new FillProgress());
  }
}
