package dev.faultline.custom.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Payload;
import dev.faultline.custom.spec.Isolation;
import dev.faultline.custom.spec.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class IsolationCheckTest {
  /// An append, or a read if `value` is 0.
  private record Step(int key, int value) implements Payload {}

  private record Txn(List<Step> steps) implements Payload {}

  private record Committed(List<List<Integer>> reads) implements Payload {}

  private record Aborted() implements Payload {}

  @ParameterizedTest
  @EnumSource
  void storeMeetsItsOwnLevelAndNoStricterOne(Isolation store) {
    for (Isolation level : Isolation.values()) {
      boolean alwaysPasses =
          IntStream.range(0, 20)
              .allMatch(seed -> simulate(store, level, seed, 4, 120).finish().equals("passed"));

      assertThat(alwaysPasses).as("%s", level).isEqualTo(level.compareTo(store) <= 0);
    }
  }

  @ParameterizedTest
  @EnumSource
  void thirtyClientsFitTheBudget(Isolation level) {
    CheckHarness run = simulate(level, level, 1, 30, 2_400);

    assertThat(run.finish()).isEqualTo("passed");
    assertThat(run.budgetUsed()).isLessThan(0.2);
  }

  @Test
  void writeSkewNamesItsCycle() {
    CheckHarness run = check(Isolation.SERIALIZABLE);

    run.add(read(), run.add(txn(new Step(1, 0), new Step(2, 7)), null));
    run.add(read(), run.add(txn(new Step(2, 0), new Step(1, 8)), null));

    assertThat(run.finish()).startsWith("Dependency cycle (G2): T1 -rw(1)-> T2 -rw(2)-> T1.");
  }

  @Test
  void lostUpdateNeedsNoLaterRead() {
    CheckHarness run = check(Isolation.SNAPSHOT_ISOLATION);

    run.add(read(), run.add(txn(new Step(1, 0), new Step(1, 7)), null));
    run.add(read(), run.add(txn(new Step(1, 0), new Step(1, 8)), null));

    assertThat(run.finish()).startsWith("Lost update");
  }

  @Test
  void pendingTransactionMayBeReadOnlyWholeAndMustThenCommit() {
    assertThat(readThenAbort(7, 8)).startsWith("Dirty read (G1a)");
    assertThat(readThenAbort(7)).startsWith("Dirty read (G1b)");
    assertThat(readThenAbort(8, 7)).startsWith("Lost or reordered write");
    assertThat(readThenAbort(7, 8, 7)).startsWith("Duplicate");
    assertThat(readThenAbort(9)).startsWith("Unknown value");
    assertThat(readThenAbort()).isEqualTo("passed");
  }

  @Test
  void transactionMustReadItsOwnAppend() {
    CheckHarness run = check(Isolation.READ_COMMITTED);

    run.add(read(), run.add(txn(new Step(1, 7), new Step(1, 0)), null));

    assertThat(run.finish()).startsWith("Own write misread");
  }

  private static String readThenAbort(Integer... seen) {
    CheckHarness run = check(Isolation.READ_COMMITTED);
    HistoryEvent<?> writer = run.add(txn(new Step(1, 7), new Step(1, 8)), null);
    run.add(read(seen), run.add(txn(new Step(1, 0)), null));
    run.add(new Aborted(), writer);
    return run.finish();
  }

  /// Checks an optimistic store that provides the level `store`. Some replies are lost.
  private static CheckHarness simulate(
      Isolation store, Isolation level, int seed, int clients, int turns) {
    SplittableRandom random = new SplittableRandom(seed);
    CheckHarness run = check(level);
    List<Step> log = new ArrayList<>();
    Map<Integer, HistoryEvent<?>> calls = new TreeMap<>();
    int[] snapshots = new int[clients];
    for (int turn = 0; turn < turns; turn++) {
      int client = random.nextInt(clients);
      HistoryEvent<?> call = calls.remove(client);
      if (call == null) {
        List<Step> steps =
            IntStream.rangeClosed(3 * turn + 1, 3 * turn + 3)
                .mapToObj(it -> new Step(random.nextInt(clients), random.nextBoolean() ? 0 : it))
                .toList();
        calls.put(client, run.add(new Txn(steps), null));
        // Only the strict store refreshes the snapshot that the client's last transaction left.
        snapshots[client] = store == Isolation.STRICT_SERIALIZABLE ? log.size() : snapshots[client];
      } else {
        Payload reply = execute(store, (Txn) call.value(), log, snapshots[client]);
        snapshots[client] = log.size();
        if (random.nextInt(10) > 0) {
          run.add(reply, call);
        }
      }
    }
    return run;
  }

  private static Payload execute(Isolation store, Txn txn, List<Step> log, int snapshot) {
    List<Step> writes = txn.steps().stream().filter(it -> it.value() != 0).toList();
    List<Step> validated =
        switch (store) {
          case READ_COMMITTED -> List.of();
          case SNAPSHOT_ISOLATION -> writes;
          case SERIALIZABLE, STRICT_SERIALIZABLE -> writes.isEmpty() ? writes : txn.steps();
        };
    if (validated.stream()
        .anyMatch(it -> !values(log.subList(snapshot, log.size()), it).isEmpty())) {
      return new Aborted();
    }
    List<Step> view = new ArrayList<>(log.subList(0, snapshot));
    List<List<Integer>> reads = new ArrayList<>();
    for (Step step : txn.steps()) {
      if (step.value() == 0) {
        reads.add(values(view, step));
      } else {
        view.add(step);
      }
    }
    log.addAll(writes);
    return new Committed(reads);
  }

  private static List<Integer> values(List<Step> log, Step step) {
    return log.stream().filter(it -> it.key() == step.key()).map(Step::value).toList();
  }

  private static Txn txn(Step... steps) {
    return new Txn(List.of(steps));
  }

  private static Committed read(Integer... values) {
    return new Committed(List.of(List.of(values)));
  }

  private static CheckHarness check(Isolation level) {
    return new CheckHarness(it ->
        it.isolation(
            "p",
            level,
            Txn.class,
            IsolationCheckTest::describe,
            Committed.class,
            Committed::reads));
  }

  private static void describe(Txn txn, Transaction statements) {
    for (Step step : txn.steps()) {
      if (step.value() == 0) {
        statements.read(step.key());
      } else {
        statements.append(step.key(), step.value());
      }
    }
  }
}
