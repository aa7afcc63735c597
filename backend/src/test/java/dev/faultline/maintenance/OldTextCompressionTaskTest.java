package dev.faultline.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.failingrun.FailingRunTable;
import dev.faultline.storage.CompressedText;
import dev.faultline.storage.TestDatabase;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Texts stored before V5 are compressed, even after an interrupted pass.
class OldTextCompressionTaskTest {

  private static final OffsetDateTime START = OffsetDateTime.parse("2026-01-01T00:00:00Z");
  private static final int ROW_COUNT = 45;

  TestDatabase database() {
    return TestDatabase.H2;
  }

  @Test
  void finishedTaskDoesNotScanTheTablesAgain() {
    JdbcClient jdbc = database().empty();
    OldTextCompressionTask task = new OldTextCompressionTask(jdbc);
    task.step();

    store(jdbc, 1);

    assertThat(task.step()).isFalse();
  }

  @Test
  void compressesOldTextsWithoutChangingThem() {
    JdbcClient jdbc = database().empty();
    for (int i = 1; i <= ROW_COUNT; i++) {
      store(jdbc, i);
    }
    OldTextCompressionTask interrupted = new OldTextCompressionTask(jdbc);
    interrupted.step();
    OldTextCompressionTask task = new OldTextCompressionTask(jdbc);
    int steps = 0;
    while (task.step()) {
      steps++;
    }

    assertThat(steps).isBetween(3, ROW_COUNT);
    assertThat(texts(jdbc, "submission", "files")).hasSize(ROW_COUNT).contains("files 7 好");
    assertThat(texts(jdbc, "verdict", "body")).hasSize(ROW_COUNT).contains("body 7 好");
    assertThat(
            jdbc.sql("select packed, trace from run_trace natural join packed_run")
                .query((row, _) -> FailingRunTable.trace(row))
                .list())
        .hasSize(ROW_COUNT)
        .contains("trace 7 好");
    assertThat(countRows(jdbc, "submission where files is not null")).isZero();
    assertThat(countRows(jdbc, "verdict where body is not null")).isZero();
    assertThat(countRows(jdbc, "run_trace where trace <> ''")).isZero();
  }

  private static int countRows(JdbcClient jdbc, String rows) {
    return jdbc.sql("select count(*) from " + rows).query(Integer.class).single();
  }

  private static List<String> texts(JdbcClient jdbc, String table, String plain) {
    return jdbc.sql("select packed, " + plain + " from " + table)
        .query((row, _) -> CompressedText.read(row, "packed", plain))
        .list();
  }

  /// Inserts rows in the format used before V5.
  private static void store(JdbcClient jdbc, int number) {
    UUID id = new UUID(0, number);
    jdbc.sql(
            """
            insert into submission (id, visitor, exercise, mode, files, created_at)
            values (:id, :id, 'paxos/acceptor', 'run', :files, :at)
            """)
        .param("id", id)
        .param("files", "files " + number + " 好")
        .param("at", START)
        .update();
    jdbc.sql(
            """
            insert into run_trace (hash, trace, broken_at, says, created_at)
            values (:hash, :trace, 0, '{}', :at)
            """)
        .param("hash", "hash" + number)
        .param("trace", "trace " + number + " 好")
        .param("at", START)
        .update();
    jdbc.sql(
            """
            insert into verdict (submission, exercise_version, engine_version, grader_version, kind,
              schema_version, body, trace, created_at)
            values (:id, 'v', 1, 1, 'failed', 1, :body, :hash, :at)
            """)
        .param("id", id)
        .param("body", "body " + number + " 好")
        .param("hash", "hash" + number)
        .param("at", START)
        .update();
  }
}
