package dev.faultline.storage.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Sentence;
import dev.faultline.storage.TestDatabase;
import dev.faultline.submission.run.FailingRunTable;
import dev.faultline.submission.run.StoredFailingRun;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/// A failing run goes only when nobody can miss it.
class OldRunPurgeTaskTest {

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Duration DAY = Duration.ofDays(1);
  private static final UUID VISITOR = new UUID(0, 1);

  private int submissions;

  TestDatabase database() {
    return TestDatabase.H2;
  }

  @Test
  void runThatWasFollowedIsLetGoAfterSomeWeeks() {
    DataSource source = database().emptySource();
    String old = failed(source, 0, "submit", "old");
    String newest = failed(source, 1, "submit", "newest");

    tidy(source, 56);
    assertThat(isKept(source, old)).isTrue();
    tidy(source, 57);

    assertThat(isKept(source, old)).isFalse();
    assertThat(isKept(source, newest)).isTrue();
    assertThat(runs(source, 0).find(old).orElseThrow().says()).isEqualTo(Sentence.of("a.b"));
  }

  @Test
  void runWhoseAddressWasAskedForStays() {
    DataSource source = database().emptySource();
    String asked = failed(source, 0, "submit", "asked for");
    failed(source, 1, "submit", "newest");
    runs(source, 2).open(asked);

    tidy(source, 1000);

    assertThat(isKept(source, asked)).isTrue();
  }

  @Test
  void runOfASharedVerdictStays() {
    DataSource source = database().emptySource();
    JdbcClient jdbc = JdbcClient.create(source);
    jdbc.sql(
            """
            create table if not exists shared_verdict (token varchar(22) primary key,
              submission uuid not null, visitor uuid not null,
              created_at timestamp(6) with time zone not null)
            """)
        .update();
    String shared = failed(source, 0, "submit", "shared");
    String own = failed(source, 1, "submit", "own");
    failed(source, 2, "submit", "newest");
    jdbc.sql("insert into shared_verdict values ('token', :id, :visitor, :at)")
        .param("id", new UUID(1, 1))
        .param("visitor", VISITOR)
        .param("at", START.atOffset(ZoneOffset.UTC))
        .update();

    tidy(source, 1000);

    assertThat(isKept(source, shared)).isTrue();
    assertThat(isKept(source, own)).isFalse();
  }

  @Test
  void latestOfEachModeStays() {
    DataSource source = database().emptySource();
    String submitted = failed(source, 0, "submit", "submitted");
    String tried = failed(source, 1, "run", "tried");

    tidy(source, 1000);

    assertThat(isKept(source, submitted)).isTrue();
    assertThat(isKept(source, tried)).isTrue();
  }

  @Test
  void runThatIsFoundAgainIsThereAgain() {
    DataSource source = database().emptySource();
    String run = failed(source, 0, "submit", "again");
    failed(source, 1, "submit", "other");
    tidy(source, 100);
    assertThat(isKept(source, run)).isFalse();

    failed(source, 101, "submit", "again");
    tidy(source, 150);

    assertThat(isKept(source, run)).isTrue();
  }

  private static void tidy(DataSource source, int day) {
    JdbcClient jdbc = JdbcClient.create(source);
    TransactionTemplate transactions = new TransactionTemplate(new JdbcTransactionManager(source));
    OldRunPurgeTask chore = new OldRunPurgeTask(jdbc, transactions, clock(day), 8);
    while (chore.step()) {
      // One step after the other.
    }
  }

  private static boolean isKept(DataSource source, String run) {
    return !runs(source, 0).find(run).orElseThrow().isLetGo();
  }

  /// Stores a submission that failed on `day`, and returns the address of its run.
  private String failed(DataSource source, int day, String mode, String trace) {
    JdbcClient jdbc = JdbcClient.create(source);
    UUID id = new UUID(1, ++submissions);
    jdbc.sql(
            """
            insert into submission (id, visitor, exercise, mode, created_at)
            values (:id, :visitor, 'paxos/acceptor', :mode, :at)
            """)
        .param("id", id)
        .param("visitor", VISITOR)
        .param("mode", mode)
        .param("at", clock(day).instant().atOffset(ZoneOffset.UTC))
        .update();
    String hash = runs(source, day).keep(new StoredFailingRun(trace, 0, Sentence.of("a.b")));
    jdbc.sql(
            """
            insert into verdict (submission, exercise_version, engine_version, grader_version, kind,
              schema_version, trace, created_at)
            values (:id, 'v', 1, 1, 'failed', 1, :hash, :at)
            """)
        .param("id", id)
        .param("hash", hash)
        .param("at", clock(day).instant().atOffset(ZoneOffset.UTC))
        .update();
    return hash;
  }

  private static FailingRunTable runs(DataSource source, int day) {
    return new FailingRunTable(JdbcClient.create(source), JsonMapper.shared(), clock(day));
  }

  private static Clock clock(int day) {
    return Clock.fixed(START.plus(DAY.multipliedBy(day)), ZoneOffset.UTC);
  }
}
