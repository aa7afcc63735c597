package dev.faultline.learning.panel.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.process.ChildProcessException;
import dev.faultline.grader.process.OnDemandProcess;
import dev.faultline.sql.H2IsolationLevel;
import dev.faultline.sql.SqlScript;
import dev.faultline.sql.SqlScriptPresets;
import dev.faultline.sql.SqlScriptRequestHandler;
import dev.faultline.sql.SqlScriptResult;
import dev.faultline.sql.SqlScriptRunner;
import dev.faultline.sql.StatementOutcome;
import dev.faultline.tidy.Prerequisites;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs scripts in jailed worker processes.
@Tag("integration")
class SqlScriptResultCacheTest {

  private static SqlScriptProcessPool processes;

  @BeforeAll
  static void start() {
    processes = processes(SqlScriptRequestHandler.class, SqlScriptProcessPool.LIMITS.response());
  }

  @AfterAll
  static void stop() {
    processes.close();
  }

  @Test
  void jailDoesNotChangeResults() throws InterruptedException {
    SqlScriptResultCache transcripts = new SqlScriptResultCache(processes);

    for (String name : SqlScriptPresets.names()) {
      SqlScript script =
          SqlScriptPresets.named(name, List.of(H2IsolationLevel.SNAPSHOT)).orElseThrow();
      assertThat(transcripts.run(script)).contains(SqlScriptRunner.of(script));
    }
  }

  /// These load unusual parts of the JDK, and a jailed process cannot open files.
  @Test
  void builtInFunctionsWorkInTheJail() throws InterruptedException {
    SqlScript script =
        steps(
            "SELECT TIMESTAMP WITH TIME ZONE '2024-01-02 03:04:05 Europe/Berlin'",
            "SELECT FORMATDATETIME(TIMESTAMP '2024-01-02 03:04:05', 'MMMM EEEE z', 'zh', 'Asia/Tokyo')",
            "SELECT TO_CHAR(1234.5, '9G999D99'), JSON_OBJECT('a': 1), XMLNODE('a')",
            "SELECT CAST('POINT(1 2)' AS GEOMETRY), SOUNDEX('a'), CAST(1 AS DECFLOAT) / 3",
            "EXPLAIN ANALYZE SELECT MEDIAN(x) OVER (ORDER BY x) FROM SYSTEM_RANGE(1, 3)");

    SqlScriptResult transcript = new SqlScriptResultCache(processes).run(script).orElseThrow();

    assertThat(transcript).isEqualTo(SqlScriptRunner.of(script));
    assertThat(transcript.outcomes().values()).allMatch(StatementOutcome.Table.class::isInstance);
  }

  /// H2 checks for cancellation only between rows. The first query never yields a row, and the
  /// second computes one value.
  @Test
  void processIsReplacedAfterExceedingALimit() throws InterruptedException {
    SqlScriptResultCache transcripts = new SqlScriptResultCache(processes);
    String endless = "SELECT '' AS v";
    for (int i = 0; i < 40; i++) {
      endless = "SELECT v || v AS v FROM (" + endless + ")";
    }
    // It grows in large pieces, so that memory runs out well before time does.
    String thousand = "REPLACE(REPLACE(TEN, 'x', TEN), 'x', TEN)".replace("TEN", "'xxxxxxxxxx'");
    String million = "REPLACE(" + thousand + ", 'x', " + thousand + ")";
    String large = "REPLACE(" + thousand + ", 'x', " + million + ")";

    assertThat(transcripts.run(steps(endless)).orElseThrow().termination())
        .isInstanceOf(SqlScriptResult.Termination.Stopped.class);
    assertThat(
            transcripts.run(steps("SELECT LENGTH(" + large + ")")).orElseThrow().outcomes().get(0))
        .isInstanceOf(StatementOutcome.Stopped.class);
    assertThat(transcripts.run(steps("SELECT 1")).orElseThrow().termination())
        .isEqualTo(new SqlScriptResult.Termination.Complete(List.of()));
  }

  @Test
  void cachesOnlyCompletedScripts() throws InterruptedException {
    SqlScriptResultCache transcripts = new SqlScriptResultCache(processes);
    SqlScript script = steps("SELECT 'known'");
    SqlScript endless =
        steps("SELECT MAX(a.x * b.x) FROM SYSTEM_RANGE(1, 99999) a, SYSTEM_RANGE(1, 99999) b");

    Optional<SqlScriptResult> first = transcripts.run(script);
    transcripts.run(endless);

    assertThat(transcripts.cached(script)).isEqualTo(first);
    assertThat(transcripts.cached(endless)).isEmpty();
  }

  @Test
  void faultyProcessIsReportedAsStopped() throws InterruptedException {
    for (Class<? extends UnaryOperator<byte[]>> bad :
        List.of(
            BadPrograms.Exits.class, BadPrograms.Spins.class, BadPrograms.ReturnsGarbage.class)) {
      try (SqlScriptProcessPool faulty = processes(bad, Duration.ofMillis(50))) {
        assertThat(
                new SqlScriptResultCache(faulty).run(steps("SELECT 1")).orElseThrow().termination())
            .as(bad.getSimpleName())
            .isInstanceOf(SqlScriptResult.Termination.Stopped.class);
      }
    }
  }

  @Test
  void processReachesNeitherFilesNorTheServer(@TempDir Path folder)
      throws ChildProcessException, InterruptedException, IOException {
    new SqlScriptResultCache(processes).run(steps("SELECT 1"));
    List<String> missing = processes.jailStatus().missing();
    Prerequisites.require(missing.isEmpty(), "the jail is incomplete: " + missing);
    assertThat(processes.jailStatus().active()).isNotEmpty();
    Path file = Files.writeString(folder.resolve("private.txt"), "private");

    try (SqlScriptProcessPool faulty =
        processes(BadPrograms.ProbesSandbox.class, Duration.ofMinutes(1))) {
      byte[] report =
          faulty.call(file.toString().getBytes(StandardCharsets.UTF_8), _ -> true).orElseThrow();

      assertThat(new String(report, StandardCharsets.UTF_8))
          .isEqualTo("{LC_ALL=C.UTF-8} no file no server");
    }
  }

  private static SqlScript steps(String... statements) {
    return new SqlScript(
        "",
        List.of(new SqlScript.Session("A", H2IsolationLevel.READ_COMMITTED)),
        Stream.of(statements).map(sql -> new SqlScript.Step("A", sql)).toList());
  }

  private static SqlScriptProcessPool processes(
      Class<? extends UnaryOperator<byte[]>> handler, Duration timeout) {
    OnDemandProcess.Limits defaults = SqlScriptProcessPool.LIMITS;
    return new SqlScriptProcessPool(
        handler,
        new OnDemandProcess.Limits(defaults.start(), timeout, defaults.idle(), defaults.waiting()),
        Optional.empty());
  }
}
