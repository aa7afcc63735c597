package dev.faultline.infrastructure.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

@Tag("slow")
@Tag("every-slice")
class DatabaseMigratorTest {

  @TempDir private Path data;
  @TempDir private Path snapshots;

  @Test
  void databaseIsBackedUpBeforeItIsMigrated() throws Exception {
    OldDatabase.write(data, "2", List.of());

    OldDatabase.assertOpensIntact(data);

    List<Path> backups = new BackupStore(data).all();
    assertThat(backups).singleElement().asString().endsWith("-before-migration.zip");
    new BackupStore(snapshots).restore(backups.getFirst(), Instant.EPOCH);
    assertThat(version(snapshots)).isEqualTo("2");
  }

  @Test
  @Tag("integration")
  void migrationShrinksAFileThatIsMostlyDeadSpace() throws Exception {
    OldDatabase.write(data, "5", List.of());
    Path killed = snapshots.resolve("killed");
    try (EmbeddedDatabase database = new EmbeddedDatabase(data)) {
      JdbcClient jdbc = JdbcClient.create(database);
      jdbc.sql("create table filler (content bytea)").update();
      jdbc.sql("insert into filler select secure_rand(131072) from system_range(1, 200)").update();
      // This transaction is larger than H2 keeps in memory.
      jdbc.sql("delete from filler").update();
      jdbc.sql("drop table filler").update();
      // Closing compacts the file, so the test goes on with it as a kill would leave it.
      Files.copy(EmbeddedDatabase.file(data), killed);
    }
    Files.move(killed, EmbeddedDatabase.file(data), StandardCopyOption.REPLACE_EXISTING);
    assertThat(Files.size(EmbeddedDatabase.file(data))).isGreaterThan(20 << 20);

    OldDatabase.assertOpensIntact(data);

    assertThat(Files.size(EmbeddedDatabase.file(data))).isLessThan(5 << 20);
  }

  @Test
  void newOrCurrentDatabaseIsNotBackedUp() throws IOException {
    EmbeddedDatabase.openAsync(data).join().close();
    EmbeddedDatabase.openAsync(data).join().close();

    assertThat(new BackupStore(data).all()).isEmpty();
  }

  /// Every commit is on disk, so a copy of the folder is what a kill would leave.
  @Test
  @Tag("integration")
  void killAfterAnyStatementLeavesTheOriginalAndTheNextStartMigrates() throws Exception {
    OldDatabase.write(data, "5", List.of());
    List<Path> killed = new ArrayList<>();

    migrate(() -> killed.add(snapshot(snapshots.resolve("kill" + killed.size()))));

    assertThat(killed).hasSizeGreaterThanOrEqualTo(3);
    Set<ByteBuffer> distinctFiles = new HashSet<>();
    for (Path folder : killed) {
      assertThat(EmbeddedDatabase.file(folder.resolve("migrating"))).exists();
      if (distinctFiles.add(ByteBuffer.wrap(Files.readAllBytes(EmbeddedDatabase.file(folder))))) {
        assertThat(version(folder)).isEqualTo("5");
      }
    }
    // Each start repeats the whole migration, so only `--full` makes one after every kill.
    int step = Boolean.getBoolean("faultline.full") ? 1 : 10;
    for (int i = killed.size() - 1; i >= 0; i -= step) {
      OldDatabase.assertOpensIntact(killed.get(i));
    }
  }

  @Test
  void failedMigrationChangesNothing() throws Exception {
    OldDatabase.write(data, "5", List.of());

    assertThatThrownBy(() ->
            migrate(() -> {
              throw new IllegalStateException("No space left on device");
            }))
        .isInstanceOf(MigrationException.class)
        .hasMessageContainingAll(data.toString(), "unchanged", "No space left on device");

    assertThat(version(data)).isEqualTo("5");
    OldDatabase.assertOpensIntact(data);
  }

  private void migrate(Runnable afterEachStatement) {
    BaseCallback callback =
        new BaseCallback() {
          @Override
          public void handle(Event event, Context context) {
            if (event == Event.AFTER_EACH_MIGRATE_STATEMENT) {
              afterEachStatement.run();
            }
          }
        };
    try (EmbeddedDatabase database = new EmbeddedDatabase(data)) {
      new DatabaseMigrator(data, source -> EmbeddedDatabase.migrations(source).callbacks(callback))
          .migrate(database);
    }
  }

  private Path snapshot(Path target) {
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(data.relativize(file)));
      }
      return target;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String version(Path folder) {
    try (EmbeddedDatabase database = new EmbeddedDatabase(folder)) {
      return JdbcClient.create(database)
          .sql("select max(\"version\") from \"flyway_schema_history\"")
          .query(String.class)
          .single();
    }
  }
}
