package dev.faultline.infrastructure.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

@Tag("integration")
@Tag("every-slice")
class BackupStoreTest {

  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  @TempDir private Path data;

  @Test
  void restoreRecoversDataAndKeepsTheReplacedFiles() throws Exception {
    BackupStore backups = new BackupStore(data);
    Files.writeString(data.resolve("server.key"), "the key");
    try (EmbeddedDatabase database = EmbeddedDatabase.openAsync(data).join()) {
      JdbcClient jdbc = JdbcClient.create(database);
      jdbc.sql("create table kept (text varchar)").update();
      jdbc.sql("insert into kept values ('first')").update();
      assertThat(backups.create(database, NOON)).isPresent();
      jdbc.sql("insert into kept values ('second')").update();
    }
    Files.writeString(EmbeddedDatabase.file(data), "damaged");
    Files.writeString(data.resolve("server.key"), "another key");

    Path before = backups.restore(backups.all().getFirst(), NOON);

    assertThat(before.resolve("faultline.mv.db")).hasContent("damaged");
    assertThat(before.resolve("server.key")).hasContent("another key");
    assertThat(data.resolve("server.key")).hasContent("the key");
    assertThat(
            PosixFilePermissions.toString(Files.getPosixFilePermissions(backups.all().getFirst())))
        .isEqualTo("rw-------");
    try (EmbeddedDatabase database = EmbeddedDatabase.openAsync(data).join()) {
      assertThat(
              JdbcClient.create(database).sql("select text from kept").query(String.class).list())
          .containsExactly("first");
    }
  }

  @Test
  void rotationKeepsTheLargestBackupForThirtyDays() throws Exception {
    BackupStore backups = new BackupStore(data);
    Path large = writeLargeBackup(name("01T10"));
    try (EmbeddedDatabase database = databaseCreatedAt(NOON.minus(Duration.ofDays(1)))) {
      for (int hour = 0; hour < 4; hour++) {
        assertThat(backups.create(database, NOON.plusSeconds(3600L * hour))).isPresent();
      }
      assertThat(backups.all())
          .extracting(backup -> backup.getFileName().toString())
          .containsExactly(name("01T15"), name("01T14"), name("01T13"), name("01T10"));

      assertThat(backups.create(database, NOON.plus(Duration.ofDays(29)))).isPresent();
      assertThat(large).exists();

      assertThat(backups.create(database, NOON.plus(Duration.ofDays(30)))).isPresent();
      assertThat(backups.all()).hasSize(3).doesNotContain(large);
    }
  }

  @Test
  void largestBackupOfALostDatabaseNeverExpires() throws Exception {
    BackupStore backups = new BackupStore(data);
    Path large = writeLargeBackup(name("01T10"));
    try (EmbeddedDatabase database = databaseCreatedAt(NOON)) {
      for (int day = 400; day < 403; day++) {
        assertThat(backups.create(database, NOON.plus(Duration.ofDays(day)))).isPresent();
      }
    }

    assertThat(backups.all()).hasSize(4).endsWith(large);
  }

  @Test
  void kindsAreRotatedSeparatelyAndManualBackupsStay() throws Exception {
    BackupStore backups = new BackupStore(data);
    try (EmbeddedDatabase database = EmbeddedDatabase.openAsync(data).join()) {
      Path scheduled = backups.create(database, NOON).orElseThrow();
      for (int i = 0; i < 5; i++) {
        // Names are unique even within one second.
        backups.create(database, NOON.plusSeconds(1), BackupStore.Kind.MANUAL);
      }

      assertThat(backups.all()).hasSize(6).endsWith(scheduled);
    }
  }

  private Path writeLargeBackup(String name) throws IOException {
    Path folder = Files.createDirectories(data.resolve("copies"));
    return Files.write(folder.resolve(name), new byte[1 << 20]);
  }

  private EmbeddedDatabase databaseCreatedAt(Instant time) {
    EmbeddedDatabase database = EmbeddedDatabase.openAsync(data).join();
    JdbcClient.create(database)
        .sql("update flyway_schema_history set installed_on = ?")
        .param(Timestamp.from(time))
        .update();
    return database;
  }

  private static String name(String hour) {
    return "faultline-2026-01-" + hour + "-00-00Z.zip";
  }
}
