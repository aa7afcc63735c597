package dev.faultline.infrastructure.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.migration.JavaMigration;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Detects a database that a newer version of Faultline has migrated. Flyway accepts one, but this
/// version would ignore its new tables and their rules.
public final class SchemaVersion {

  private static final MigrationVersion SUPPORTED = lastMigration();

  private SchemaVersion() {}

  /// The schema that this installation writes, such as `40`.
  public static String supported() {
    return SUPPORTED.getVersion();
  }

  /// A clause that names both versions, if the schema of a migrated database is too new.
  public static Optional<String> mismatch(JdbcClient jdbc) {
    return jdbc
        .sql("select version from flyway_schema_history where version is not null")
        .query((row, _) -> MigrationVersion.fromVersion(row.getString("version")))
        .list()
        .stream()
        .max(Comparator.naturalOrder())
        .filter(it -> it.compareTo(SUPPORTED) > 0)
        .map(it ->
            "the database's schema (version %s) is newer than this installation's (%s)"
                .formatted(it, SUPPORTED));
  }

  /// The migrations that are not SQL files.
  static JavaMigration[] javaMigrations() {
    return new JavaMigration[] {
      new FillProgress(), new DetachAnswerFiles(), new CompressOldTexts(), new MarkLessonCopies()
    };
  }

  /// Throws a [MigrationException] if the schema is too new. The database may be empty.
  static void requireSupported(DataSource database) {
    JdbcClient jdbc = JdbcClient.create(database);
    Optional<String> mismatch = hasHistory(jdbc) ? mismatch(jdbc) : Optional.empty();
    if (mismatch.isPresent()) {
      throw new MigrationException(
          mismatch.get() + "; use the newer Faultline, or restore a backup from before the update");
    }
  }

  /// When the database got its first migration; empty if it has had none.
  static Optional<Instant> createdAt(DataSource database) {
    JdbcClient jdbc = JdbcClient.create(database);
    if (!hasHistory(jdbc)) {
      return Optional.empty();
    }
    return jdbc.sql(
            "select installed_on from flyway_schema_history order by installed_rank limit 1")
        .query((row, _) -> row.getTimestamp("installed_on").toInstant())
        .optional();
  }

  private static boolean hasHistory(JdbcClient jdbc) {
    return jdbc.sql(
            "select count(*) > 0 from information_schema.tables where table_schema = current_schema and table_name = 'flyway_schema_history'")
        .query(Boolean.class)
        .single();
  }

  private static MigrationVersion lastMigration() {
    try {
      Stream<MigrationVersion> ofFiles =
          Arrays.stream(
                  new PathMatchingResourcePatternResolver(SchemaVersion.class.getClassLoader())
                      .getResources("classpath*:db/migration/V*__*.sql"))
              .map(it -> Objects.requireNonNull(it.getFilename()))
              .map(name -> MigrationVersion.fromVersion(name.substring(1, name.indexOf("__"))));
      return Stream.concat(ofFiles, Stream.of(javaMigrations()).map(JavaMigration::getVersion))
          .max(Comparator.naturalOrder())
          .orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
