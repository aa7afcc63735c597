package dev.faultline.check.isolation;

import dev.faultline.check.isolation.TransactionOperation.Read;
import dev.faultline.check.isolation.TransactionOperation.Search;
import dev.faultline.check.isolation.TransactionOperation.Write;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds anomalies that involve two reads, or a read and a write, by checking every pair of
/// statements of a transaction against every write of another.
final class BruteForceAnomalyFinder {

  private final TransactionHistory history;
  private final OracleStoreState store;
  private final Set<Integer> committed = new LinkedHashSet<>();
  private final Map<IsolationPhenomenon, Integer> found = new EnumMap<>(IsolationPhenomenon.class);

  /// Maps each anomaly found to the length of its shortest cycle; 3 for PMP, whose evidence is
  /// three statements.
  static Map<IsolationPhenomenon, Integer> in(TransactionHistory history) {
    BruteForceAnomalyFinder finder = new BruteForceAnomalyFinder(history);
    List<Write> writes =
        history.statements().stream()
            .filter(statement -> statement instanceof Write write && finder.isInstalled(write))
            .map(Write.class::cast)
            .toList();
    for (int transaction : finder.committed) {
      List<TransactionOperation> all =
          history.statements().stream().filter(each -> each.transaction() == transaction).toList();
      for (int first = 0; first < all.size(); first++) {
        for (int second = first + 1; second < all.size(); second++) {
          for (Write write : writes) {
            if (write.transaction() != transaction) {
              finder.checkPair(all.get(first), all.get(second), write);
            }
          }
        }
      }
    }
    return finder.found;
  }

  private BruteForceAnomalyFinder(TransactionHistory history) {
    this.history = history;
    for (TransactionOperation statement : history.statements()) {
      if (statement instanceof TransactionOperation.Commit) {
        committed.add(statement.transaction());
      }
    }
    store = new OracleStoreState(history, committed);
  }

  private void checkPair(TransactionOperation first, TransactionOperation second, Write write) {
    String key = write.version().key();
    int position = position(write.version());
    int own = ownPosition(first.transaction(), key);
    if (first instanceof Read one && second instanceof Read other && isExternalRead(other)) {
      int seen = position(other.version());
      boolean hasObserved =
          position(one.version()) > 0
              && history.statements().contains(new Write(write.transaction(), one.version()));
      if (hasObserved
          && other.version().key().equals(key)
          && seen >= 0
          && seen < position
          && (own < seen || own > position)) {
        found.merge(IsolationPhenomenon.OTV, position - seen + 1, Math::min);
      }
    }
    for (TransactionOperation either : List.of(first, second)) {
      if (either instanceof Read read && read.version().key().equals(key)) {
        int seen = position(read.version());
        if (seen >= 0 && seen < position && position < own) {
          found.merge(IsolationPhenomenon.P4, own - seen, Math::min);
        }
      }
    }
    if (first instanceof Search one && second instanceof Search other && position > 0) {
      int before = seenPosition(one, key);
      int after = seenPosition(other, key);
      int from = Math.min(before, after);
      boolean isOrderedByOwn = own > from && own < position;
      if (from >= 0 && from < position && position <= Math.max(before, after) && !isOrderedByOwn) {
        List<KeyVersion> matching = history.conditions().getFirst().matching();
        if (matching.contains(write.version())
            != matching.contains(store.order(key).get(position - 1))) {
          found.put(IsolationPhenomenon.PMP, 3);
        }
      }
    }
  }

  private boolean isInstalled(Write write) {
    return position(write.version()) > 0;
  }

  private boolean isExternalRead(Read read) {
    return !history.statements().contains(new Write(read.transaction(), read.version()));
  }

  /// The position of the version of `key` that a search saw, or -1 if it implies no dependency.
  private int seenPosition(Search search, String key) {
    return search.seen().stream()
        .filter(version -> version.key().equals(key))
        .filter(version -> isExternalRead(new Read(search.transaction(), version)))
        .mapToInt(this::position)
        .findFirst()
        .orElse(-1);
  }

  private int ownPosition(int transaction, String key) {
    return store.order(key).stream()
        .filter(version -> history.statements().contains(new Write(transaction, version)))
        .mapToInt(this::position)
        .findFirst()
        .orElse(-1);
  }

  private int position(KeyVersion version) {
    return store.order(version.key()).indexOf(version);
  }
}
