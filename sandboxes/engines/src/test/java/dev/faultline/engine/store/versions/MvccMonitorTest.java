package dev.faultline.engine.store.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.check.isolation.IsolationLevel;
import dev.faultline.check.isolation.IsolationReport;
import dev.faultline.engine.store.api.Level;
import dev.faultline.engine.store.api.Version;
import dev.faultline.engine.store.api.Versioning;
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

/// What a database with versions finds wrong, and what it lets pass.
class MvccMonitorTest {

  private static final Engine ENGINE = Engines.named("store");
  private static final RunOptions RECORDED = new RunOptions(10_000_000, true);

  /// The engine's own strategy, of which something can be replaced.
  private static class Plain implements Versioning {

    private final Versioning plain = new PlainVersions();

    @Override
    public void onBegin(int transaction, Level level) {
      plain.onBegin(transaction, level);
    }

    @Override
    public int onRead(int transaction, int key, List<Version> versions) {
      return plain.onRead(transaction, key, versions);
    }

    @Override
    public boolean onWrite(int transaction, int key, List<Version> versions) {
      return plain.onWrite(transaction, key, versions);
    }

    @Override
    public boolean onCommit(int transaction) {
      return plain.onCommit(transaction);
    }

    @Override
    public void onAbort(int transaction) {
      plain.onAbort(transaction);
    }

    @Override
    public int onTidy(int key, List<Version> versions) {
      return plain.onTidy(key, versions);
    }
  }

  /// Sees the newest version of each row, and lets everybody do as they like.
  private static final class Newest extends Plain {

    @Override
    public int onRead(int transaction, int key, List<Version> versions) {
      return versions.isEmpty() ? NOTHING : 0;
    }

    @Override
    public boolean onWrite(int transaction, int key, List<Version> versions) {
      return true;
    }
  }

  /// Gives everybody a snapshot, and no more.
  private static final class OnlySnapshots extends Plain {

    @Override
    public void onBegin(int transaction, Level level) {
      super.onBegin(transaction, Level.SNAPSHOT);
    }
  }

  /// Finds no row.
  private static final class Blind extends Plain {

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
  void newestVersionIsNotAlwaysTheRightOne(String says, String asked) {
    assertThat(broken(Newest::new, asked)).isEqualTo(says);
  }

  @ParameterizedTest
  @CsvSource({
    "broken.snapshot.blind, T1 read 0",
    "broken.snapshot.own,   T1 write 5; T1 read 5",
    "'', T1 read 5",
    "'', T1 delete 0; T1 read 0"
  })
  void whoeverFindsNothingIsRightWhereNothingIs(String says, String asked) {
    assertThat(broken(Blind::new, asked)).isEqualTo(says);
  }

  /// @param says what breaks where nobody is stopped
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
  void oneOfTwoWritersGivesUp(String says, String level, String asked) {
    String begin = "T1 begin " + level + "; T2 begin " + level + "; ";

    assertThat(broken(Newest::new, begin + asked)).isEqualTo(says);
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
  void whoeverGivesUpHasAReason(String says, String asked) {
    Strategy strategy =
        () ->
            new Plain() {
              @Override
              public boolean onWrite(int transaction, int key, List<Version> versions) {
                return transaction != 1 && super.onWrite(transaction, key, versions);
              }
            };

    assertThat(broken(strategy, asked)).isEqualTo(says);
  }

  /// @param kept so many versions are to stay, always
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
  void whatIsNeededStaysAndTheRestGoes(String says, int kept, String asked) {
    Strategy strategy =
        () ->
            new Plain() {
              @Override
              public boolean onWrite(int transaction, int key, List<Version> versions) {
                return true;
              }

              @Override
              public int onTidy(int key, List<Version> versions) {
                return Math.min(kept, versions.size());
              }
            };

    assertThat(broken(strategy, asked)).isEqualTo(says);
  }

  @ParameterizedTest
  @CsvSource({"broken.order, serializable", "'', snapshot"})
  void writeSkewIsFoundWhereItWasNotAskedFor(String says, String level) {
    String asked =
        "T1 begin %s; T2 begin %s; T1 read 0; T2 read 1; T1 write 1; T2 write 0; T1 commit; T2 commit"
            .formatted(level, level);

    assertThat(broken(OnlySnapshots::new, asked)).isEqualTo(says);
  }

  /// Everybody has a snapshot and no more, so now and then there is no order.
  @Test
  void orderOfCommitsExplainsWhatTheJudgeAllows() {
    int plain = 0;
    int wrong = 0;
    int seeds = SeedCounts.of(200, 1_000);
    for (int seed = 0; seed < seeds; seed++) {
      SeededRandom random = SeededRandom.stream(seed, RandomStreamName.of("test"));
      MvccWorkload clients = new MvccWorkload(random, 3, 4, MvccWorkload.Habit.SERIALIZABLE);
      Plan plan = DatabasePlanFactory.plan(3, List.of(clients.next(0)), List.of(), 1);
      MvccCluster scene = new MvccCluster(plan, OnlySnapshots::new);
      MvccNode database = new MvccNode(new OnlySnapshots(), scene);
      for (int asked = 0; asked < 40; asked++) {
        database.carryOut(MvccRequest.of(clients.next(asked)));
      }
      MvccMonitor monitor = scene.monitor();

      boolean isAllowed =
          IsolationReport.of(monitor.told().history()).allows(IsolationLevel.SERIALIZABLE);

      if (monitor.isInOrderOfCommits()) {
        plain++;
        assertThat(isAllowed).as("seed %d", seed).isTrue();
      }
      wrong += isAllowed ? 0 : 1;
    }
    assertThat(plain).isBetween(seeds / 10, seeds * 9 / 10);
    assertThat(wrong).isPositive();
  }

  /// T2 finds that row 0 is gone, and T3 that it never was: to the judge, it is the same.
  @Test
  void deletionThatWasThrownAwayIsStillADeletion() {
    Strategy strategy =
        () ->
            new Plain() {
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
            broken(
                strategy,
                "T1 begin serializable; T1 delete 0; T1 commit; tidy; T2 read 0; T2 commit"
                    + skew
                    + "; T3 commit; T4 commit"))
        .isEqualTo("broken.order");
  }

  @Test
  void chainIsDrawnWithWhatWasSeen() {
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
  void transactionsBeginInTheOrderOfTheirNumbers() {
    List<Integer> begun = new ArrayList<>();
    Strategy strategy =
        () ->
            new Plain() {
              @Override
              public void onBegin(int transaction, Level level) {
                begun.add(transaction);
                super.onBegin(transaction, level);
              }
            };

    run(strategy, "T2 begin snapshot; T1 begin snapshot; T1 read 0; T4 read 0; T3 write 0");

    assertThat(begun).containsExactly(2, 4);
  }

  private static String broken(Strategy strategy, String asked) {
    return run(strategy, asked).outcome() instanceof RunOutcome.Broken broken
        ? broken.says().key()
        : "";
  }

  private static RunResult run(Strategy strategy, String asked) {
    List<String> whats = Stream.of(asked.split(";")).map(String::strip).toList();
    List<Operation> operations = new ArrayList<>();
    for (String what : whats) {
      operations.add(
          new Operation(
              (operations.size() + 1) * DatabasePlanFactory.MILLI, DatabasePlanFactory.NODE, what));
    }
    Plan plan = DatabasePlanFactory.plan(2, operations, List.of(), 1);
    return ENGINE.run(
        new RunSpec("versions", "by-hand", plan, RandomSource.ofSeed(1)), strategy, RECORDED);
  }
}
