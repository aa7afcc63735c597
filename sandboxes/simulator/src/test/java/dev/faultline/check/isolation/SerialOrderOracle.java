package dev.faultline.check.isolation;

import dev.faultline.check.isolation.TransactionOperation.Read;
import dev.faultline.check.isolation.TransactionOperation.Search;
import dev.faultline.check.isolation.TransactionOperation.Write;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Decides by brute force whether a store could have produced a history: it runs the committed
/// transactions in every order and compares what they would read. It uses no graphs.
final class SerialOrderOracle {

  private final TransactionHistory history;
  private final Map<Integer, List<TransactionOperation>> committed = new LinkedHashMap<>();

  SerialOrderOracle(TransactionHistory history) {
    this.history = history;
    for (TransactionOperation end : history.statements()) {
      if (end instanceof TransactionOperation.Commit) {
        committed.put(
            end.transaction(),
            history.statements().stream()
                .filter(each -> each.transaction() == end.transaction())
                .toList());
      }
    }
  }

  int transactions() {
    return committed.size();
  }

  /// Whether the transactions could have run one after another.
  boolean isSerial() {
    return isSerial(
        List.copyOf(committed.keySet()), new OracleStoreState(history, committed.keySet()));
  }

  private boolean isSerial(List<Integer> remaining, OracleStoreState store) {
    return remaining.isEmpty()
        || remaining.stream()
            .anyMatch(next -> {
              OracleStoreState after = store.copy();
              return readsMatch(next, store)
                  && after.install(statements(next))
                  && isSerial(without(remaining, next), after);
            });
  }

  /// Whether each transaction could have read what was committed at some moment before its own
  /// commit, with no other transaction committing a write of the same key in between.
  boolean isSnapshot() {
    return isSnapshot(
        List.copyOf(committed.keySet()),
        new LinkedHashMap<>(),
        new OracleStoreState(history, committed.keySet()));
  }

  private boolean isSnapshot(
      List<Integer> idle, Map<Integer, OracleStoreState> active, OracleStoreState store) {
    if (idle.isEmpty() && active.isEmpty()) {
      return true;
    }
    for (int next : idle) {
      Map<Integer, OracleStoreState> more = new LinkedHashMap<>(active);
      more.put(next, store);
      if (readsMatch(next, store) && isSnapshot(without(idle, next), more, store)) {
        return true;
      }
    }
    for (int next : active.keySet()) {
      OracleStoreState after = store.copy();
      Map<Integer, OracleStoreState> fewer = new LinkedHashMap<>(active);
      OracleStoreState snapshot = active.getOrDefault(next, store);
      fewer.remove(next);
      if (store.agreesOnWrittenKeys(snapshot, statements(next))
          && after.install(statements(next))
          && isSnapshot(idle, fewer, after)) {
        return true;
      }
    }
    return false;
  }

  /// Whether a transaction that runs on `store` alone sees what it saw in the history.
  private boolean readsMatch(int transaction, OracleStoreState store) {
    Map<String, KeyVersion> own = new LinkedHashMap<>();
    for (TransactionOperation statement : statements(transaction)) {
      switch (statement) {
        case Write write -> own.put(write.version().key(), write.version());
        case Read read -> {
          KeyVersion seen = read.version();
          if (!seen.equals(own.getOrDefault(seen.key(), store.current(seen.key())))) {
            return false;
          }
        }
        case Search search -> {
          for (KeyVersion seen : search.seen()) {
            KeyVersion mine = own.get(seen.key());
            if (mine == null ? !store.matchesLikeCurrent(seen) : !mine.equals(seen)) {
              return false;
            }
          }
        }
        case TransactionOperation.Commit _, TransactionOperation.Abort _ -> {}
      }
    }
    return true;
  }

  private List<TransactionOperation> statements(int transaction) {
    return committed.getOrDefault(transaction, List.of());
  }

  private static List<Integer> without(List<Integer> all, int one) {
    return all.stream().filter(each -> each != one).toList();
  }
}
