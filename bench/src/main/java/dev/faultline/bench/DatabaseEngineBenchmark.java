package dev.faultline.bench;

import dev.faultline.bench.fixture.BenchWorkload;
import dev.faultline.check.isolation.IsolationLevel;
import dev.faultline.check.isolation.IsolationReport;
import dev.faultline.check.isolation.KeyVersion;
import dev.faultline.check.isolation.TransactionHistory;
import dev.faultline.check.isolation.TransactionOperation;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Strategy;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;

/// `store`: crash recovery runs and transaction history checks per CPU second, after warm-up.
final class DatabaseEngineBenchmark {

  private static final int WARM_UP_ROUNDS = 10;
  private static final int ROUNDS = 21;
  private static final int RUNS_PER_FAMILY = 100;
  private static final int HISTORIES = 200;
  private static final int TRANSACTIONS = 20;
  private static final int READS = 9;
  private static final int KEYS = 40;

  private final BenchWorkload workload;
  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

  /// @param workload the recovery exercise
  DatabaseEngineBenchmark(BenchWorkload workload) {
    this.workload = workload;
  }

  List<BenchmarkMeasurement> run() throws IOException, ReflectiveOperationException {
    Strategy strategy = workload.metered();
    List<TransactionHistory> histories = new ArrayList<>();
    for (int seed = 0; seed < HISTORIES; seed++) {
      histories.add(history(SeededRandom.stream(seed, RandomStreamName.of("bench"))));
    }
    return List.of(
        measure(
            "store",
            "runs a second",
            BenchmarkMeasurement.Goal.NONE,
            () -> {
              for (String family : workload.families()) {
                for (int seed = 0; seed < RUNS_PER_FAMILY; seed++) {
                  workload.run(strategy, family, seed);
                }
              }
              return workload.families().size() * RUNS_PER_FAMILY;
            }),
        measure(
            "store histories",
            "histories a second",
            new BenchmarkMeasurement.Goal(2_000, true),
            () -> {
              for (TransactionHistory history : histories) {
                IsolationReport.of(history).allows(IsolationLevel.SERIALIZABLE);
              }
              return histories.size();
            }));
  }

  private interface Round {
    int run();
  }

  private BenchmarkMeasurement measure(
      String name, String unit, BenchmarkMeasurement.Goal goal, Round round) {
    double[] samples = new double[ROUNDS];
    for (int i = -WARM_UP_ROUNDS; i < ROUNDS; i++) {
      long before = threads.getCurrentThreadCpuTime();
      int count = round.run();
      if (i >= 0) {
        samples[i] = count * 1e9 / (threads.getCurrentThreadCpuTime() - before);
      }
    }
    return BenchmarkMeasurement.of(name, unit, samples, goal);
  }

  /// Twenty transactions, each with nine reads and a write, four at a time, without concurrency
  /// control.
  private static TransactionHistory history(SeededRandom random) {
    KeyVersion[] newest = new KeyVersion[KEYS];
    List<KeyVersion> initial = new ArrayList<>();
    for (int key = 0; key < KEYS; key++) {
      newest[key] = new KeyVersion("k" + key, "T0");
      initial.add(newest[key]);
    }
    List<TransactionOperation> statements = new ArrayList<>();
    for (int first = 1; first <= TRANSACTIONS; first += 4) {
      for (int step = 0; step <= READS + 1; step++) {
        for (int transaction = first; transaction < first + 4; transaction++) {
          int key = random.index(KEYS);
          if (step < READS) {
            statements.add(new TransactionOperation.Read(transaction, newest[key]));
          } else if (step == READS) {
            newest[key] = new KeyVersion("k" + key, "T" + transaction);
            statements.add(new TransactionOperation.Write(transaction, newest[key]));
          } else {
            statements.add(new TransactionOperation.Commit(transaction));
          }
        }
      }
    }
    return new TransactionHistory(initial, statements, List.of(), List.of());
  }
}
