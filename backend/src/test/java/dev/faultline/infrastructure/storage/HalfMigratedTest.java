package dev.faultline.infrastructure.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Databases that a release which migrated in place left half-migrated.
@Tag("integration")
@Tag("every-slice")
class HalfMigratedTest {

  @TempDir private Path data;

  @ParameterizedTest
  @CsvSource({
    "1, V2__solutions, 1",
    "2, V3__progress, 1",
    "2, V3__progress, 3",
    "3.1, V4__earlier_drafts, 2",
    "4, V5__room, 3",
    "4, V5__room, 5",
    "5, V6__shared_verdicts, 1",
    "6, V7__second_looks, 1"
  })
  void killBetweenStatementsIsRepaired(String version, String next, int executedCount)
      throws Exception {
    OldDatabase.write(data, version, statements(next, executedCount));

    OldDatabase.assertOpensIntact(data);
  }

  @Test
  void killDuringTheFirstStartIsRepaired() throws Exception {
    OldDatabase.write(
        data,
        "1",
        List.of(
            "drop table verdict, draft",
            "drop table run_trace",
            "delete from submission",
            deleteHistorySql("1")));

    try (EmbeddedDatabase database = EmbeddedDatabase.openAsync(data).join()) {
      assertThat(JdbcClient.create(database).sql("select * from progress").query().listOfRows())
          .isEmpty();
    }
  }

  @Test
  void killAfterProgressWasFilledButNotRecordedIsRepaired() throws Exception {
    OldDatabase.write(data, "3.1", List.of(deleteHistorySql("3.1")));

    OldDatabase.assertOpensIntact(data);
  }

  @Test
  void migrationRecordedAsFailedIsRepaired() throws Exception {
    OldDatabase.write(
        data,
        "7",
        List.of(
            "update \"flyway_schema_history\" set \"success\" = false where \"version\" = '7'"));

    OldDatabase.assertOpensIntact(data);
  }

  /// To add a column, H2 copies the table, drops the original and renames the copy.
  @ParameterizedTest
  @CsvSource({
    "create table verdict_copy_3_0 as select * from verdict",
    "alter table verdict rename to verdict_copy_3_0"
  })
  void killInsideAnAlterTableIsRepaired(String leftover) throws Exception {
    OldDatabase.write(data, "6", List.of(leftover));

    OldDatabase.assertOpensIntact(data);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "7 | update verdict set second_look = 'held' | SECOND_LOOK",
        "6 | insert into shared_verdict values ('t', random_uuid(), random_uuid(), now()) | SHARED"
      })
  void repairThatWouldLoseDataIsRefusedAndChangesNothing(
      String version, String dataChange, String expectedName) throws Exception {
    OldDatabase.write(data, version, List.of(dataChange, deleteHistorySql(version)));

    assertThatThrownBy(() -> EmbeddedDatabase.openAsync(data).join())
        .hasMessageContainingAll(expectedName, "unchanged", "./faultline restore");

    assertThat(new BackupStore(data).all()).isEmpty();
    assertThat(data.resolve("migrating")).doesNotExist();
    assertThat(submissions()).isOne();
  }

  private int submissions() throws SQLException {
    try (Connection connection = EmbeddedDatabase.openReadOnly(data);
        var statement = connection.createStatement();
        var rows = statement.executeQuery("select count(*) from submission")) {
      rows.next();
      return rows.getInt(1);
    }
  }

  private static String deleteHistorySql(String version) {
    return "delete from \"flyway_schema_history\" where \"version\" = '" + version + "'";
  }

  private static List<String> statements(String migration, int count) throws IOException {
    try (InputStream in =
        Objects.requireNonNull(
            EmbeddedDatabase.class.getResourceAsStream("/db/migration/" + migration + ".sql"))) {
      String sql = new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceAll("--.*", "");
      return List.of(sql.split(";")).subList(0, count);
    }
  }
}
