package dev.faultline.engine.store.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.check.isolation.IsolationLevel;
import dev.faultline.check.isolation.IsolationReport;
import dev.faultline.engine.store.api.Level;
import dev.faultline.engine.store.api.Version;
import dev.faultline.engine.store.database.DatabasePlanFactory;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.SeedCounts;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.View;
import dev.faultline.sim.View.Piece.Look;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Histories that the MVCC monitor accepts and rejects.
class MvccMonitorTest {

  private static final Engine ENGINE = Engines.named("store");
  private static final RunOptions RECORDED = new RunOptions(10_000_000, true);

  /// Reads the newest version of each row, and allows every write.
  private static final class ReadsNewest extends DelegatingVersioning {

    @Override
    public int onRead(int transaction, int key, List<Version> versions) {
      return versions.isEmpty() ? NOTHING : 0;
    }

    @Override
    public boolean onWrite(int transaction, int key, List<Version> versions) {
      return true;
    }
  }

  /// Runs every transaction at snapshot isolation.
  private static final class OnlySnapshots extends DelegatingVersioning {

    @Override
    public void onBegin(int transaction, Level level) {
      super.onBegin(transaction, Level.SNAPSHOT);
    }
  }

  /// Finds no row.
  private static final class ReadsNothing extends DelegatingVersioning {

    @Override
    public int onRead(int transaction, int key, List<Version> versions) {
      return NOTHING;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "broken.snapshot.open,    T1 write 0; T2 read 0",
    "broken.snapshot.aborted, T1 write 0; T1 abort; T2 read 0",
    "broken.snapshot.later,   T1 begin snapshot; T2 write 0; T2 commit; T1 read 0",
    "'', T1 write 0; T1 read 0",
    "'', T1 begin read-committed; T2 write 0; T2 commit; T1 read 0",
    "'', T1 delete 0; T1 commit; T2 read 0",
    "'', T1 read 5"
  })
  void readOfInvisibleVersionIsRejected(String expected, String requests) {
    assertThat(violationKey(ReadsNewest::new, requests)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "broken.snapshot.blind, T1 read 0",
    "broken.snapshot.own,   T1 write 5; T1 read 5",
    "'', T1 read 5",
    "'', T1 delete 0; T1 read 0"
  })
  void emptyReadIsCorrectOnlyForAbsentRow(String expected, String requests) {
    assertThat(violationKey(ReadsNothing::new, requests)).isEqualTo(expected);
  }

  /// @param expected the violation if the strategy aborts neither writer
  @ParameterizedTest
  @CsvSource({
    "broken.one-writer, snapshot,       T1 write 0; T1 commit; T2 write 0; T2 commit",
    "broken.one-writer, snapshot,       T2 write 0; T2 commit; T1 write 0; T1 commit",
    "broken.one-writer, snapshot,       T1 write 0; T2 write 0; T2 commit; T1 commit",
    "broken.one-writer, read-committed, T1 write 0; T2 write 0; T2 commit; T1 commit",
    "'',                read-committed, T1 write 0; T1 commit; T2 write 0; T2 commit",
    "'',                snapshot,       T1 write 0; T2 write 0; T2 abort; T1 commit",
    "'',                snapshot,       T1 write 0; T2 write 1; T2 commit; T1 commit"
  })
  void oneOfTwoConcurrentWritersMustAbort(String expected, String level, String requests) {
    String begin = "T1 begin " + level + "; T2 begin " + level + "; ";

    assertThat(violationKey(ReadsNewest::new, begin + requests)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "'',            T1 begin snapshot; T2 write 0; T2 commit; T1 write 0",
    "'',            T1 begin snapshot; T2 write 0; T1 write 0",
    "broken.reason, T1 begin snapshot; T2 write 0; T2 abort; T1 write 0",
    "broken.reason, T1 begin snapshot; T2 write 0; T2 commit; T1 write 1",
    "broken.reason, T1 begin snapshot; T2 write 0; T2 commit; T1 read 0; T1 write 1",
    "'',            T1 begin serializable; T2 write 0; T2 commit; T1 read 0; T1 write 1",
    "broken.reason, T1 begin read-committed; T2 write 0; T2 commit; T1 write 0",
    "'',            T1 begin read-committed; T2 write 0; T1 write 0"
  })
  void abortRequiresAConflict(String expected, String requests) {
    Strategy strategy =
        () ->
            new DelegatingVersioning() {
              @Override
              public boolean onWrite(int transaction, int key, List<Version> versions) {
                return transaction != 1 && super.onWrite(transaction, key, versions);
              }
            };

    assertThat(violationKey(strategy, requests)).isEqualTo(expected);
  }

  /// @param keepCount the number of versions that every purge keeps
  @ParameterizedTest
  @CsvSource({
    "'',                   1, T1 write 0; T1 commit; tidy",
    "broken.needed,        1, T1 begin snapshot; T2 write 0; T2 commit; tidy",
    "broken.needed.newest, 1, T1 write 0; tidy",
    "broken.tidy,          2, T1 write 0; T1 commit; tidy",
    "'',                   2, T1 write 0; T1 commit; T2 write 0; tidy",
    "'',                   2, T1 begin snapshot; T2 write 0; T2 commit; tidy",
    "broken.tidy,          2, T1 begin read-committed; T2 write 0; T2 commit; tidy",
    "broken.needed,        1, T1 begin read-committed; T1 write 0; T2 write 0; T2 commit; tidy",
    "'',                   2, T1 begin read-committed; T1 write 0; T2 write 0; T2 commit; tidy"
  })
  void purgeKeepsOnlyNeededVersions(String expected, int keepCount, String requests) {
    Strategy strategy =
        () ->
            new DelegatingVersioning() {
              @Override
              public boolean onWrite(int transaction, int key, List<Version> versions) {
                return true;
              }

              @Override
              public int onTidy(int key, List<Version> versions) {
                return Math.min(keepCount, versions.size());
              }
            };

    assertThat(violationKey(strategy, requests)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"broken.order, serializable", "'', snapshot"})
  void writeSkewIsRejectedOnlyAtSerializable(String expected, String level) {
    String requests =
        "T1 begin %s; T2 begin %s; T1 read 0; T2 read 1; T1 write 1; T2 write 0; T1 commit; T2 commit"
            .formatted(level, level);

    assertThat(violationKey(OnlySnapshots::new, requests)).isEqualTo(expected);
  }

  /// Under snapshot isolation, some histories are not serializable.
  @Test
  void serialCommitOrderPassesFullCheck() {
    int serial = 0;
    int anomalous = 0;
    int seeds = SeedCounts.of(200, 1_000);
    for (int seed = 0; seed < seeds; seed++) {
      SeededRandom random = SeededRandom.stream(seed, RandomStreamName.of("test"));
      MvccWorkload workload =
          new MvccWorkload(random, 3, 4, MvccWorkload.AccessPattern.SERIALIZABLE);
      Plan plan = DatabasePlanFactory.plan(3, List.of(workload.next(0)), List.of(), 1);
      MvccCluster cluster = new MvccCluster(plan, OnlySnapshots::new);
      MvccNode database = new MvccNode(new OnlySnapshots(), cluster);
      for (int step = 0; step < 40; step++) {
        database.execute(MvccRequest.of(workload.next(step)));
      }
      MvccMonitor monitor = cluster.monitor();

      boolean isAllowed =
          IsolationReport.of(monitor.observedHistory().history())
              .allows(IsolationLevel.SERIALIZABLE);

      if (monitor.isCommitOrderSerial()) {
        serial++;
        assertThat(isAllowed).as("seed %d", seed).isTrue();
      }
      anomalous += isAllowed ? 0 : 1;
    }
    assertThat(serial).isBetween(seeds / 10, seeds * 9 / 10);
    assertThat(anomalous).isPositive();
  }

  /// T2 finds row 0 deleted, and T3 finds that it never existed. The checker treats both alike.
  @Test
  void purgedTombstoneStillCountsAsDelete() {
    Strategy strategy =
        () ->
            new DelegatingVersioning() {
              @Override
              public int onTidy(int key, List<Version> versions) {
                return key == 0 ? 0 : super.onTidy(key, versions);
              }

              @Override
              public boolean onCommit(int transaction) {
                return true;
              }
            };
    String skew =
        "; T3 begin serializable; T4 begin serializable; T3 read 0; T4 read 1; T3 write 1; T4 write 0";

    assertThat(
            violationKey(
                strategy,
                "T1 begin serializable; T1 delete 0; T1 commit; tidy; T2 read 0; T2 commit"
                    + skew
                    + "; T3 commit; T4 commit"))
        .isEqualTo("broken.order");
  }

  @Test
  void chainHighlightsTheVersionRead() {
    RunResult run =
        run(PlainVersions::new, "T1 begin snapshot; T2 write 0; T3 write 1; T3 abort; T1 read 0");

    List<View.Strip> strips = ENGINE.view(Objects.requireNonNull(run.trace())).strips();

    assertThat(strips.getLast().pieces())
        .extracting(View.Piece::text, View.Piece::look)
        .containsExactly(tuple("T2", Look.LOOSE), tuple("T0", Look.CHOSEN));
    assertThat(strips.get(strips.size() - 2).pieces())
        .extracting(View.Piece::look)
        .containsExactly(Look.VOID, Look.PLAIN);
  }

  @Test
  void transactionsBeginInIdOrder() {
    List<Integer> begun = new ArrayList<>();
    Strategy strategy =
        () ->
            new DelegatingVersioning() {
              @Override
              public void onBegin(int transaction, Level level) {
                begun.add(transaction);
                super.onBegin(transaction, level);
              }
            };

    run(strategy, "T2 begin snapshot; T1 begin snapshot; T1 read 0; T4 read 0; T3 write 0");

    assertThat(begun).containsExactly(2, 4);
  }

  private static String violationKey(Strategy strategy, String requests) {
    return run(strategy, requests).outcome() instanceof RunOutcome.Broken violation
        ? violation.says().key()
        : "";
  }

  private static RunResult run(Strategy strategy, String requests) {
    List<String> commands = Stream.of(requests.split(";")).map(String::strip).toList();
    List<Operation> operations = new ArrayList<>();
    for (String command : commands) {
      operations.add(
          new Operation(
              (operations.size() + 1) * DatabasePlanFactory.MILLI,
              DatabasePlanFactory.NODE,
              command));
    }
    Plan plan = DatabasePlanFactory.plan(2, operations, List.of(), 1);
    return ENGINE.run(
        new RunSpec("versions", "by-hand", plan, RandomSource.ofSeed(1)), strategy, RECORDED);
  }
}
