package dev.faultline.infrastructure.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/// Files that were captured in the middle of a transaction open with their committed rows.
@Tag("integration")
@Tag("every-slice")
class LegacyH2RecoveryTest {

  @TempDir private Path live;
  @TempDir private Path data;

  @Test
  void databaseOfAKilledOlderServerOpens() throws Exception {
    LegacyH2Recovery.withLegacyH2(live, this::killInATransaction);

    assertThat(notes(data)).containsExactly("first", "second");
  }

  @Test
  void databaseOfAKilledOlderServerCanBeBackedUp(@TempDir Path restored) throws Exception {
    LegacyH2Recovery.withLegacyH2(live, this::killInATransaction);

    new BackupStore(restored)
        .restore(new OnDemandBackupCreator(data).create(Duration.ZERO), Instant.EPOCH);

    assertThat(notes(restored)).containsExactly("first", "second");
  }

  @Test
  void backupThatAnOlderServerMadeUnderLoadIsRestored() throws Exception {
    Path zip = live.resolve("backup.zip");
    LegacyH2Recovery.withLegacyH2(
        live,
        connection -> {
          beginTransaction(connection);
          connection.createStatement().execute("backup to '" + zip + "'");
        });

    new BackupStore(data).restore(zip, Instant.EPOCH);

    assertThat(notes(data)).containsExactly("first", "second");
  }

  /// The older H2 would misread this file in turn.
  @Test
  void databaseOfAKilledCurrentServerIsLeftToTheCurrentH2() throws Exception {
    try (EmbeddedDatabase database = EmbeddedDatabase.openAsync(live).join();
        Connection connection = database.getConnection()) {
      killInATransaction(connection);
    }

    assertThat(notes(data)).containsExactly("first", "second");
  }

  private void killInATransaction(Connection connection) throws SQLException, IOException {
    beginTransaction(connection);
    Files.copy(EmbeddedDatabase.file(live), EmbeddedDatabase.file(data));
  }

  private static void beginTransaction(Connection connection) throws SQLException {
    EmbeddedDatabase.migrations(new SingleConnectionDataSource(connection, true)).load().migrate();
    try (Statement statement = connection.createStatement()) {
      statement.execute("create table note (id int primary key, words varchar)");
      statement.execute("insert into note values (1, 'first'), (2, 'second')");
      connection.setAutoCommit(false);
      statement.execute("update note set words = 'uncommitted' where id = 1");
      statement.execute("insert into note values (3, 'uncommitted')");
      statement.execute("checkpoint");
    }
  }

  private static List<String> notes(Path folder) {
    try (EmbeddedDatabase database = EmbeddedDatabase.openAsync(folder).join()) {
      JdbcClient jdbc = JdbcClient.create(database);
      return jdbc.sql("select words from note order by id").query(String.class).list();
    }
  }
}
