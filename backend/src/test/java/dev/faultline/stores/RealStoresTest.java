package dev.faultline.stores;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Exercise;
import dev.faultline.engine.spring.InMemoryStores;
import dev.faultline.engine.spring.Stores;
import dev.faultline.engine.spring.database.SqlServer;
import dev.faultline.engine.spring.redis.RedisStore;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.ScenarioFamilySpec;
import dev.faultline.redis.RealRedis;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.trial.Trial;
import dev.faultline.tidy.Shipped;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The example solutions of every Spring exercise behave on real servers as they do in memory. A
/// difference is a fault of the engine.
@Tag("integration")
class RealStoresTest {

  private static final int SEEDS_PER_FAMILY = Boolean.getBoolean("faultline.full") ? 30 : 2;
  private static final Stores IN_MEMORY = new InMemoryStores();

  @TempDir private static Path folder;
  @AutoClose private static RealMariaDb mariaDb;
  @AutoClose private static RealRedis redisServer;
  @AutoClose private static ScheduledRedis redis;

  private static final Stores REAL =
      new Stores() {
        @Override
        public SqlServer sql() throws SQLException {
          return new ScheduledMariaDb(mariaDb);
        }

        @Override
        public RedisStore redis(InstantSource clock) {
          return redis.begin(clock);
        }
      };

  @BeforeAll
  static void startServers() throws IOException {
    mariaDb = RealMariaDb.start(Files.createDirectory(folder.resolve("mariadb")));
    redisServer = RealRedis.start();
    redis = new ScheduledRedis(URI.create(redisServer.url()));
  }

  private static Stream<Exercise> exercises() {
    return Shipped.catalogue().exercises().stream().filter(it -> it.spec().acceptsSchema());
  }

  static List<Arguments> counterexamples() throws IOException {
    List<Arguments> all = new ArrayList<>();
    Path saved = Shipped.CONTENT.resolve("src/test/resources/counterexamples");
    for (Exercise exercise : exercises().toList()) {
      for (String line :
          Files.readAllLines(saved.resolve(exercise.id().replace('/', '-') + ".txt"))) {
        if (!line.startsWith("#")) {
          String[] words = line.split(" ", 3);
          all.add(Arguments.of(exercise.id(), words[0], words[1], Long.parseLong(words[2])));
        }
      }
    }
    return all;
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("counterexamples")
  void wrongSolutionFailsInTheSameWay(String exercise, String name, String family, long seed)
      throws Exception {
    ExerciseSpec spec = Shipped.catalogue().exercise(exercise).orElseThrow().spec();
    CompiledService service = CompiledService.of(spec, Shipped.strategy(exercise, name), folder);

    RunResult simulated = service.on(IN_MEMORY).run(family, seed);
    RunResult real = service.on(REAL).run(family, seed);

    assertThat(simulated.outcome()).isInstanceOf(RunOutcome.Broken.class);
    assertThat(violation(real))
        .as(() ->
            "in memory: %s%n%non real servers: %s"
                .formatted(story(spec, simulated), story(spec, real)))
        .isEqualTo(violation(simulated));
  }

  static Stream<Arguments> correctSolutions() {
    return exercises()
        .flatMap(exercise ->
            Stream.concat(Stream.of(exercise.reference()), exercise.right().stream())
                .map(it -> Arguments.of(exercise.id(), it.name(), it.text())));
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("correctSolutions")
  void correctSolutionPasses(String exercise, String name, String source) throws Exception {
    ExerciseSpec spec = Shipped.catalogue().exercise(exercise).orElseThrow().spec();
    CompiledService service = CompiledService.of(spec, source, folder).on(REAL);

    for (ScenarioFamilySpec family : spec.families()) {
      for (long seed = 0; seed < SEEDS_PER_FAMILY; seed++) {
        assertThat(story(spec, service.run(family.id(), seed)))
            .as("%s in %s %d", name, family.id(), seed)
            .isEmpty();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT IF(a > 1, 'x', 'y'), IFNULL(NULL, a), 7 DIV a FROM `t` ORDER BY a LIMIT 1, 1",
        "SELECT DATE_ADD(NOW(), INTERVAL 5 SECOND), DATE_SUB(NOW(), INTERVAL a + 1 DAY) FROM t",
        "SELECT NOW() - INTERVAL (2 * 3) MINUTE, UTC_TIMESTAMP() + INTERVAL '1' MONTH",
        "SELECT UNIX_TIMESTAMP(), TIMESTAMPDIFF(SECOND, NOW(), TIMESTAMPADD(HOUR, 1, NOW()))",
        "SELECT COUNT(*) AS n FROM t WHERE a > 1 FOR UPDATE",
        "SELECT a FROM t ORDER BY a LIMIT 1 FOR UPDATE SKIP LOCKED",
        "INSERT IGNORE INTO t VALUES (1), (3); INSERT INTO t SET a = 4; SELECT SUM(a) FROM t",
        "INSERT INTO t VALUES (1) ON DUPLICATE KEY UPDATE a = VALUES(a) + 6; SELECT MAX(a) FROM t",
        "ALTER TABLE t ADD b INT DEFAULT 1, ADD COLUMN c INT, ADD KEY k (b); SELECT * FROM t",
        "ALTER TABLE t ADD b INT UNSIGNED DEFAULT 0 AFTER a; UPDATE t SET b = -1; SELECT b FROM t",
        "ALTER TABLE t ADD b JSON; UPDATE t SET b = '{\"n\": 1}'; SELECT b FROM t",
        "ALTER TABLE t ADD b VARCHAR(9); CREATE UNIQUE INDEX k USING BTREE ON t (b);"
            + " INSERT INTO t VALUES (3, 'x'); INSERT INTO t VALUES (4, 'X'); SELECT MAX(a) FROM t",
        "CREATE TABLE u (id BIGINT(20) UNSIGNED NOT NULL AUTO_INCREMENT COMMENT 'id', n INT UNSIGNED,"
            + " at DATETIME DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP, PRIMARY KEY (id),"
            + " UNIQUE KEY k (n) USING BTREE) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COMMENT='a (b)';"
            + " INSERT INTO u (n) VALUES (1); SELECT LAST_INSERT_ID(), at FROM u"
      })
  void everydaySpellingGivesTheSameResult(String script) throws SQLException {
    List<String> real = results(REAL, script);

    assertThat(results(IN_MEMORY, script)).isEqualTo(real);
    assertThat(real.getLast()).isNotEqualTo("error");
  }

  /// The values that the statements of `script` select, and a word for each that fails.
  private static List<String> results(Stores stores, String script) throws SQLException {
    List<String> results = new ArrayList<>();
    String all = "CREATE TABLE t (a INT PRIMARY KEY); INSERT INTO t VALUES (1), (2); " + script;
    try (SqlServer server = stores.sql();
        Statement statement = server.open().connection().createStatement()) {
      for (String sql : all.split("; ", -1)) {
        try {
          ResultSet rows =
              statement.execute(server.nativeSql(sql)) ? statement.getResultSet() : null;
          while (rows != null && rows.next()) {
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
              results.add(rows.getString(i));
            }
          }
        } catch (SQLException _) {
          results.add("error");
        }
      }
    }
    return results;
  }

  /// The property and the facts of a failure. Of an exception it has only the type, since each
  /// server words its errors differently.
  private static List<String> violation(RunResult result) {
    return result.outcome() instanceof RunOutcome.Broken broken
        ? Stream.concat(
                Stream.of(broken.property(), broken.says().key()),
                broken.says().arguments().stream()
                    .map(it -> it.replaceFirst("(?<=Exception): .*", "")))
            .toList()
        : List.of(result.outcome().toString());
  }

  /// A failure with its steps; empty if the run passed.
  private static String story(ExerciseSpec spec, RunResult result) {
    return Trial.describe(spec.engine(), result, Locale.ENGLISH)
        .map(it -> it.says() + "\n" + String.join("\n", it.steps()))
        .orElse("");
  }
}
