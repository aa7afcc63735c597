package dev.faultline.storage;

import java.util.UUID;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// A new database with our tables.
public enum TestDatabase {

  /// As the server has it, but in memory.
  H2 {
    @Override
    DataSource open() {
      return new DriverManagerDataSource(
          "jdbc:h2:mem:"
              + UUID.randomUUID()
              + ";MODE=PostgreSQL;CASE_INSENSITIVE_IDENTIFIERS=TRUE;DEFAULT_NULL_ORDERING=HIGH"
              + ";DB_CLOSE_DELAY=-1");
    }
  },

  /// A real one; a test is skipped where none can be started.
  POSTGRESQL {
    @Override
    DataSource open() {
      return PostgresUrl.parse(RealPostgres.shared().url("postgres")).orElseThrow().unpooled();
    }
  };

  /// Such a database, with nothing in its tables.
  public JdbcClient empty() {
    return JdbcClient.create(migratedTo("latest"));
  }

  /// Such a database as a server of an earlier version left it.
  ///
  /// @param version of the last migration that it had, such as `2`
  public DataSource migratedTo(String version) {
    DataSource source = open();
    Flyway flyway = EmbeddedDatabase.migrations(source).target(version).cleanDisabled(false).load();
    flyway.clean();
    flyway.migrate();
    return source;
  }

  abstract DataSource open();

  /// Applies the remaining migrations.
  public static void migrate(DataSource source) {
    EmbeddedDatabase.migrations(source).load().migrate();
  }
}
