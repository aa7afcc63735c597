package dev.faultline.check.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.HistoryCounts;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Compares the checker with brute-force oracles on random histories.
class RandomHistoriesTest {

  private static final int HISTORIES = HistoryCounts.of(500, 2_500);

  @Test
  void everyCycleIsFoundAndNoneIsShorter() {
    int cyclic = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      TransactionHistory history = RandomHistories.of(seed, 6);
      Map<IsolationPhenomenon, Integer> expected = BruteForceCycleFinder.in(history);

      Map<IsolationPhenomenon, Integer> found = new EnumMap<>(IsolationPhenomenon.class);
      for (DependencyCyclePattern pattern : DependencyCyclePattern.PATTERNS) {
        IsolationReport.of(history)
            .find(pattern.phenomenon())
            .ifPresent(finding -> found.put(pattern.phenomenon(), length(finding)));
      }

      // If there is a cycle without anti-dependencies, the reported cycle may visit a transaction
      // twice.
      if (expected.containsKey(IsolationPhenomenon.G1C)) {
        assertThat(found.getOrDefault(IsolationPhenomenon.G_NONADJACENT, 0))
            .isLessThanOrEqualTo(expected.getOrDefault(IsolationPhenomenon.G_NONADJACENT, 99));
        found.remove(IsolationPhenomenon.G_NONADJACENT);
        expected.remove(IsolationPhenomenon.G_NONADJACENT);
      }
      assertThat(found).as("seed %d: %s", seed, history).isEqualTo(expected);
      cyclic += expected.isEmpty() ? 0 : 1;
    }
    assertThat(cyclic).isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
  }

  @Test
  void everyNamedAnomalyIsFoundAndNoneIsShorter() {
    Map<IsolationPhenomenon, Integer> histories = new EnumMap<>(IsolationPhenomenon.class);
    for (int seed = 0; seed < HISTORIES; seed++) {
      TransactionHistory history = RandomHistories.of(seed, 5);
      IsolationReport report = IsolationReport.of(history);

      Map<IsolationPhenomenon, Integer> found = new EnumMap<>(IsolationPhenomenon.class);
      for (IsolationPhenomenon named :
          List.of(IsolationPhenomenon.OTV, IsolationPhenomenon.PMP, IsolationPhenomenon.P4)) {
        report.find(named).ifPresent(finding -> found.put(named, length(finding)));
      }

      assertThat(found)
          .as("seed %d: %s", seed, history)
          .isEqualTo(BruteForceAnomalyFinder.in(history));
      found.keySet().forEach(named -> histories.merge(named, 1, Integer::sum));
    }
    assertThat(histories)
        .hasSize(3)
        .allSatisfy((_, count) -> assertThat(count).isGreaterThan(HISTORIES / 125));
  }

  @Test
  void serializabilityMatchesOracle() {
    List<Integer> serial = new ArrayList<>();
    for (int seed = 0; seed < HISTORIES; seed++) {
      TransactionHistory history = RandomHistories.of(seed, 6);

      boolean expected = new SerialOrderOracle(history).isSerial();

      assertThat(IsolationReport.of(history).allows(IsolationLevel.SERIALIZABLE))
          .as("seed %d: %s", seed, history)
          .isEqualTo(expected);
      if (expected) {
        serial.add(seed);
      }
    }
    assertThat(serial).hasSizeBetween(HISTORIES / 10, HISTORIES * 9 / 10);
  }

  @Test
  void snapshotIsolationMatchesOracle() {
    int skewed = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      TransactionHistory history = RandomHistories.of(seed, 4);

      boolean expected = new SerialOrderOracle(history).isSnapshot();

      IsolationReport report = IsolationReport.of(history);
      assertThat(report.allows(IsolationLevel.SNAPSHOT_ISOLATION))
          .as("seed %d: %s", seed, history)
          .isEqualTo(expected);
      skewed += expected && !report.allows(IsolationLevel.SERIALIZABLE) ? 1 : 0;
    }
    assertThat(skewed).isGreaterThan(HISTORIES / 125);
  }

  private static int length(AnomalyFinding finding) {
    return switch (finding) {
      case AnomalyFinding.Cycle cycle -> cycle.dependencies().size();
      case AnomalyFinding.AnomalousRead read -> read.steps().size();
    };
  }
}
