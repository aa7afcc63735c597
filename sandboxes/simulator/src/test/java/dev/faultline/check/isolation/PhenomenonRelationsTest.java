package dev.faultline.check.isolation;

import static dev.faultline.check.isolation.IsolationLevel.READ_COMMITTED;
import static dev.faultline.check.isolation.IsolationLevel.READ_UNCOMMITTED;
import static dev.faultline.check.isolation.IsolationLevel.REPEATABLE_READ;
import static dev.faultline.check.isolation.IsolationLevel.SERIALIZABLE;
import static dev.faultline.check.isolation.IsolationLevel.SNAPSHOT_ISOLATION;
import static dev.faultline.check.isolation.IsolationPhenomenon.G0;
import static dev.faultline.check.isolation.IsolationPhenomenon.G1C;
import static dev.faultline.check.isolation.IsolationPhenomenon.G2;
import static dev.faultline.check.isolation.IsolationPhenomenon.G2_ITEM;
import static dev.faultline.check.isolation.IsolationPhenomenon.G_NONADJACENT;
import static dev.faultline.check.isolation.IsolationPhenomenon.G_SINGLE;
import static dev.faultline.check.isolation.IsolationPhenomenon.OTV;
import static dev.faultline.check.isolation.IsolationPhenomenon.P4;
import static dev.faultline.check.isolation.IsolationPhenomenon.PMP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.HistoryCounts;
import dev.faultline.check.isolation.TransactionHistory.Condition;
import dev.faultline.check.isolation.TransactionHistory.Order;
import dev.faultline.check.isolation.TransactionOperation.Abort;
import dev.faultline.check.isolation.TransactionOperation.Write;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests relations between phenomena that hold for every history.
class PhenomenonRelationsTest {

  private static final int HISTORIES = HistoryCounts.of(1_000, 5_000);

  @Test
  void specificPhenomenaImplyGeneralOnes() {
    List<List<IsolationPhenomenon>> pairs =
        List.of(
            List.of(G0, G1C),
            List.of(OTV, G_SINGLE),
            List.of(PMP, G_SINGLE),
            List.of(P4, G_SINGLE),
            List.of(P4, G2_ITEM),
            List.of(G_SINGLE, G_NONADJACENT),
            List.of(G_NONADJACENT, G2),
            List.of(G2_ITEM, G2));
    int[] seen = new int[pairs.size()];
    for (int seed = 0; seed < HISTORIES; seed++) {
      IsolationReport report = IsolationReport.of(RandomHistories.of(seed, 6));
      for (int pair = 0; pair < seen.length; pair++) {
        if (report.find(pairs.get(pair).getFirst()).isPresent()) {
          seen[pair]++;
          assertThat(report.find(pairs.get(pair).getLast()))
              .as("seed %d: %s", seed, pairs.get(pair))
              .isPresent();
        }
      }
    }
    assertThat(seen).doesNotContain(0);
  }

  @Test
  void strongerLevelsAllowLess() {
    List<List<IsolationLevel>> pairs =
        List.of(
            List.of(SERIALIZABLE, REPEATABLE_READ),
            List.of(SERIALIZABLE, SNAPSHOT_ISOLATION),
            List.of(REPEATABLE_READ, READ_COMMITTED),
            List.of(SNAPSHOT_ISOLATION, READ_COMMITTED),
            List.of(READ_COMMITTED, READ_UNCOMMITTED));
    int[] differing = new int[pairs.size()];
    for (int seed = 0; seed < HISTORIES; seed++) {
      IsolationReport report = IsolationReport.of(RandomHistories.of(seed, 6));
      for (int pair = 0; pair < differing.length; pair++) {
        boolean strong = report.allows(pairs.get(pair).getFirst());
        boolean weak = report.allows(pairs.get(pair).getLast());
        assertThat(strong && !weak).as("seed %d: %s", seed, pairs.get(pair)).isFalse();
        differing[pair] += strong == weak ? 0 : 1;
      }
    }
    assertThat(differing).doesNotContain(0);
  }

  @Test
  void unreadAbortedTransactionDoesNotAffectFindings() {
    int removed = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      TransactionHistory history = RandomHistories.of(seed, 6);
      for (TransactionOperation end : history.statements()) {
        if (end instanceof Abort && !isReadFrom(history, end.transaction())) {
          removed++;
          assertThat(descriptions(without(history, end.transaction())))
              .as("seed %d without T%d", seed, end.transaction())
              .isEqualTo(descriptions(history));
        }
      }
    }
    assertThat(removed).isGreaterThan(HISTORIES / 10);
  }

  private static List<String> descriptions(TransactionHistory history) {
    return IsolationReport.of(history).findings().stream().map(AnomalyFinding::describe).toList();
  }

  private static boolean isReadFrom(TransactionHistory history, int transaction) {
    return history.statements().stream()
        .filter(statement -> statement.transaction() != transaction)
        .flatMap(statement ->
            switch (statement) {
              case TransactionOperation.Read read -> List.of(read.version()).stream();
              case TransactionOperation.Search search -> search.seen().stream();
              case Write _, TransactionOperation.Commit _, Abort _ ->
                  List.<KeyVersion>of().stream();
            })
        .anyMatch(version -> isWrittenBy(history, transaction, version));
  }

  private static boolean isWrittenBy(
      TransactionHistory history, int transaction, KeyVersion version) {
    return history.statements().contains(new Write(transaction, version));
  }

  private static TransactionHistory without(TransactionHistory history, int transaction) {
    List<Order> orders = new ArrayList<>();
    for (Order order : history.orders()) {
      orders.add(new Order(order.key(), without(history, transaction, order.versions())));
    }
    List<Condition> conditions = new ArrayList<>();
    for (Condition condition : history.conditions()) {
      conditions.add(
          new Condition(condition.name(), without(history, transaction, condition.matching())));
    }
    return new TransactionHistory(
        history.initialVersions(),
        history.statements().stream()
            .filter(statement -> statement.transaction() != transaction)
            .toList(),
        orders,
        conditions);
  }

  private static List<KeyVersion> without(
      TransactionHistory history, int transaction, List<KeyVersion> versions) {
    return versions.stream()
        .filter(version -> !isWrittenBy(history, transaction, version))
        .toList();
  }
}
