package dev.faultline.infrastructure.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.h2.mvstore.DataUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/// A copy of an open database file is what a kill leaves behind, and what a backup contains.
@Tag("integration")
@Tag("every-slice")
class LastCommitRecoveryTest {

  private static final int COMMITS = 50;
  private static final int BLOCK_BYTES = 4096;

  @TempDir private Path data;

  @Test
  void copyOfAnOpenFileHasEveryCommittedRowAndNoOther() throws Exception {
    Random random = new Random(1);
    try (Connection writer = connect();
        Connection unfinished = connect()) {
      LegacyH2Recovery.markAsCurrent(writer);
      jdbc(writer).sql("create table note (body varchar)").update();
      unfinished.setAutoCommit(false);
      jdbc(unfinished).sql("insert into note values ('uncommitted')").update();

      for (int rows = 1; rows <= COMMITS; rows++) {
        String body = "x".repeat(random.nextInt(9_000));
        jdbc(writer).sql("insert into note values (?)").param(body).update();

        assertThat(rowsIn(Files.readAllBytes(EmbeddedDatabase.file(data)))).isEqualTo(rows);
      }
    }
  }

  /// Compaction leaves such a copy behind, and a write that a crash interrupts destroys the chunk.
  @Test
  void overwrittenChunkWithACopyElsewhereCostsNoCommit() throws Exception {
    Random random = new Random(1);
    int checkedCount = 0;
    try (Connection writer = connect()) {
      LegacyH2Recovery.markAsCurrent(writer);
      jdbc(writer).sql("create table note (body varchar)").update();

      for (int rows = 1; rows <= COMMITS; rows++) {
        String body = "x".repeat(random.nextInt(9_000));
        jdbc(writer).sql("insert into note values (?)").param(body).update();
        byte[] file = Files.readAllBytes(EmbeddedDatabase.file(data));

        for (String entry : EmbeddedDatabase.store(writer).getLayoutMap().values()) {
          if (entry.contains(",livePages:0,")) {
            assertThat(rowsIn(withChunkAtTheEnd(file, entry))).as(entry).isEqualTo(rows);
            checkedCount++;
          }
        }
      }
    }
    assertThat(checkedCount).isPositive();
  }

  /// `shutdownImmediately` closes the file as H2 does after a failed write.
  @Test
  void databaseThatReopensItselfHasEveryCommittedRow() throws SQLException {
    Random random = new Random(1);
    try (EmbeddedDatabase database = new EmbeddedDatabase(data)) {
      JdbcClient jdbc = JdbcClient.create(database);
      jdbc.sql("create table note (body varchar)").update();

      for (int rows = 1; rows <= COMMITS; rows++) {
        jdbc.sql("set retention_time 0").update();
        jdbc.sql("insert into note values (?)").param("x".repeat(random.nextInt(9_000))).update();
        try (Connection connection = database.getConnection()) {
          EmbeddedDatabase.session(connection).getDatabase().shutdownImmediately();
          assertThatThrownBy(() -> connection.createStatement().execute("select 1"))
              .isInstanceOf(SQLException.class);
        }

        assertThat(jdbc.sql("select body from note").query(String.class).list()).hasSize(rows);
      }
    }
  }

  @Test
  void poolSetsHowLongItsCloseWaitsForANewConnection() throws SQLException {
    RecoveringConnections connections =
        new RecoveringConnections(DatabaseFile.in(data), NamedLocks.TIMEOUT);
    try (HikariDataSource pool = new HikariDataSource()) {
      pool.setDataSource(connections);

      pool.getConnection().close();

      assertThat(connections.getLoginTimeout()).isPositive();
    }
  }

  /// H2 normally reuses free space only after 45 seconds.
  private Connection connect() throws SQLException {
    return DatabaseFile.in(data).connect(";RETENTION_TIME=0");
  }

  private int rowsIn(byte[] file) throws Exception {
    Path copy = Files.createTempDirectory(data, "copy");
    Files.write(EmbeddedDatabase.file(copy), file);
    try (Connection connection = EmbeddedDatabase.openReadOnly(copy)) {
      return jdbc(connection).sql("select body from note").query(String.class).list().size();
    }
  }

  /// Moves the chunk that `entry` describes. The file's list of chunks keeps the old position.
  private static byte[] withChunkAtTheEnd(byte[] file, String entry) {
    Map<String, String> chunk = DataUtils.parseMap(entry);
    int start = (int) DataUtils.readHexLong(chunk, "block", 0) * BLOCK_BYTES;
    int length = (int) DataUtils.readHexLong(chunk, "len", 0) * BLOCK_BYTES;
    byte[] changed = Arrays.copyOf(file, file.length + length);
    System.arraycopy(file, start, changed, file.length, length);
    Arrays.fill(changed, start, start + length, (byte) 0);
    return changed;
  }

  private static JdbcClient jdbc(Connection connection) {
    return JdbcClient.create(new SingleConnectionDataSource(connection, true));
  }
}
