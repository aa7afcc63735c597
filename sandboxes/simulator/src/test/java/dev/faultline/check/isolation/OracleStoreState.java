package dev.faultline.check.isolation;

import dev.faultline.check.isolation.TransactionHistory.Order;
import dev.faultline.check.isolation.TransactionOperation.Write;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The committed state at one step of a [SerialOrderOracle]: each key's position in the history's
/// version order.
final class OracleStoreState {

  private final TransactionHistory history;
  private final Map<String, List<KeyVersion>> orders;
  private final Map<String, Integer> positions;

  private OracleStoreState(
      TransactionHistory history,
      Map<String, List<KeyVersion>> orders,
      Map<String, Integer> positions) {
    this.history = history;
    this.orders = orders;
    this.positions = new LinkedHashMap<>(positions);
  }

  OracleStoreState(TransactionHistory history, Collection<Integer> committed) {
    this(history, new LinkedHashMap<>(), new LinkedHashMap<>());
    Map<String, Map<Integer, KeyVersion>> last = new LinkedHashMap<>();
    for (TransactionOperation statement : history.statements()) {
      if (statement instanceof Write write && committed.contains(write.transaction())) {
        Map<Integer, KeyVersion> ofKey =
            last.computeIfAbsent(write.version().key(), _ -> new LinkedHashMap<>());
        ofKey.remove(write.transaction());
        ofKey.put(write.transaction(), write.version());
      }
    }
    last.forEach((key, versions) -> orders.put(key, new ArrayList<>(versions.values())));
    for (Order order : history.orders()) {
      List<KeyVersion> sorted = new ArrayList<>(order.versions());
      sorted.retainAll(orders.getOrDefault(order.key(), List.of()));
      orders.put(order.key(), sorted);
    }
    orders.forEach((key, order) -> order.addFirst(initial(key)));
  }

  OracleStoreState copy() {
    return new OracleStoreState(history, orders, positions);
  }

  KeyVersion current(String key) {
    return order(key).get(positions.getOrDefault(key, 0));
  }

  /// Whether `seen` is committed, and the predicate has the same result for all versions from it to
  /// the current one.
  boolean matchesLikeCurrent(KeyVersion seen) {
    int one = order(seen.key()).indexOf(seen);
    int other = positions.getOrDefault(seen.key(), 0);
    if (one < 0) {
      return false;
    }
    return order(seen.key()).subList(Math.min(one, other), Math.max(one, other) + 1).stream()
            .map(history.conditions().getFirst().matching()::contains)
            .distinct()
            .count()
        == 1;
  }

  /// Whether every key that `statements` write has the same version in `other`.
  boolean agreesOnWrittenKeys(OracleStoreState other, List<TransactionOperation> statements) {
    return statements.stream()
        .allMatch(statement ->
            !(statement instanceof Write write)
                || current(write.version().key()).equals(other.current(write.version().key())));
  }

  /// Installs a transaction's final writes. Returns false if that contradicts the version order.
  boolean install(List<TransactionOperation> statements) {
    Map<String, KeyVersion> last = new LinkedHashMap<>();
    for (TransactionOperation statement : statements) {
      if (statement instanceof Write write) {
        last.put(write.version().key(), write.version());
      }
    }
    last.keySet().forEach(key -> positions.merge(key, 1, Integer::sum));
    return last.values().stream().allMatch(version -> current(version.key()).equals(version));
  }

  List<KeyVersion> order(String key) {
    return orders.getOrDefault(key, List.of(initial(key)));
  }

  private KeyVersion initial(String key) {
    return history.initialVersions().stream()
        .filter(version -> version.key().equals(key))
        .findFirst()
        .orElse(KeyVersion.unborn(key));
  }
}
