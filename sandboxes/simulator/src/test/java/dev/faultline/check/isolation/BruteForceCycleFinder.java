package dev.faultline.check.isolation;

import dev.faultline.check.isolation.TransactionDependency.Kind;
import dev.faultline.check.isolation.TransactionOperation.Read;
import dev.faultline.check.isolation.TransactionOperation.Search;
import dev.faultline.check.isolation.TransactionOperation.Write;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Lists every simple cycle of a small history and classifies each by the definitions. It compares
/// each pair of statements, so it shares no index with the checker.
final class BruteForceCycleFinder {

  private final TransactionHistory history;
  private final OracleStoreState store;
  private final Set<Integer> committed = new LinkedHashSet<>();
  private final Set<Edge> edges = new LinkedHashSet<>();
  private final Map<IsolationPhenomenon, Integer> shortest =
      new EnumMap<>(IsolationPhenomenon.class);

  /// Length of the shortest cycle of each phenomenon that has one.
  static Map<IsolationPhenomenon, Integer> in(TransactionHistory history) {
    BruteForceCycleFinder finder = new BruteForceCycleFinder(history);
    finder.committed.forEach(start -> finder.extend(start, start, new ArrayList<>()));
    return finder.shortest;
  }

  private BruteForceCycleFinder(TransactionHistory history) {
    this.history = history;
    for (TransactionOperation statement : history.statements()) {
      if (statement instanceof TransactionOperation.Commit) {
        committed.add(statement.transaction());
      }
    }
    store = new OracleStoreState(history, committed);
    for (TransactionOperation one : history.statements()) {
      for (TransactionOperation other : history.statements()) {
        if (one.transaction() != other.transaction()
            && committed.contains(one.transaction())
            && committed.contains(other.transaction())
            && one instanceof Write write) {
          addEdges(write, other);
        }
      }
    }
  }

  private void addEdges(Write write, TransactionOperation other) {
    int position = position(write.version());
    if (position < 0) {
      return;
    }
    switch (other) {
      case Write next when follows(next.version(), write.version(), 1) ->
          edges.add(new Edge(Kind.WRITE, write.transaction(), next.transaction()));
      case Read read when !isOwn(read, read.version()) -> {
        if (read.version().equals(write.version())) {
          edges.add(new Edge(Kind.READ, write.transaction(), read.transaction()));
        }
        if (follows(write.version(), read.version(), 1)) {
          edges.add(new Edge(Kind.ANTI, read.transaction(), write.transaction()));
        }
      }
      case Search search -> {
        for (KeyVersion seen : search.seen()) {
          if (seen.key().equals(write.version().key()) && !isOwn(search, seen)) {
            search(write, search, position(seen), position);
          }
        }
      }
      default -> {}
    }
  }

  /// Adds edges for the last predicate-changing version up to `seen` and the first one after it.
  private void search(Write write, Search search, int seen, int position) {
    String key = write.version().key();
    if (position == seen && sawOwnChange(search, key, seen)) {
      edges.add(new Edge(Kind.SEARCH_READ, write.transaction(), search.transaction()));
    }
    if (seen < 0 || !changes(key, position)) {
      return;
    }
    boolean isNearest = true;
    for (int each = Math.min(seen, position) + 1; each <= Math.max(seen, position); each++) {
      isNearest &= each == position || (position > seen && each > position) || !changes(key, each);
    }
    if (isNearest) {
      edges.add(
          position <= seen
              ? new Edge(Kind.SEARCH_READ, write.transaction(), search.transaction())
              : new Edge(Kind.SEARCH_ANTI, search.transaction(), write.transaction()));
    }
  }

  /// Whether the searching transaction itself last changed the predicate's result at position
  /// `seen`.
  private boolean sawOwnChange(Search search, String key, int seen) {
    int change = seen;
    while (change > 0 && !changes(key, change)) {
      change--;
    }
    return change > 0 && isOwn(search, store.order(key).get(change));
  }

  private boolean changes(String key, int position) {
    List<KeyVersion> matching = history.conditions().getFirst().matching();
    List<KeyVersion> order = store.order(key);
    return position > 0
        && matching.contains(order.get(position)) != matching.contains(order.get(position - 1));
  }

  private boolean isOwn(TransactionOperation reader, KeyVersion version) {
    return history.statements().contains(new Write(reader.transaction(), version));
  }

  private boolean follows(KeyVersion later, KeyVersion earlier, int by) {
    return later.key().equals(earlier.key())
        && position(earlier) >= 0
        && position(later) == position(earlier) + by;
  }

  private int position(KeyVersion version) {
    return store.order(version.key()).indexOf(version);
  }

  private void extend(int start, int at, List<Edge> path) {
    for (Edge edge : edges) {
      if (edge.from() != at) {
        continue;
      }
      path.add(edge);
      if (edge.to() == start) {
        classify(path);
      } else if (path.stream().noneMatch(each -> each.from() == edge.to())) {
        extend(start, edge.to(), path);
      }
      path.removeLast();
    }
  }

  private void classify(List<Edge> cycle) {
    long antiEdges = cycle.stream().filter(edge -> edge.kind().isAnti()).count();
    Predicate<Kind> isWrite = kind -> kind == Kind.WRITE;
    boolean adjacent = false;
    for (int at = 0; at < cycle.size(); at++) {
      Edge next = cycle.get((at + 1) % cycle.size());
      adjacent |= cycle.get(at).kind().isAnti() && next.kind().isAnti();
    }
    recordIf(IsolationPhenomenon.G0, cycle, cycle.stream().map(Edge::kind).allMatch(isWrite));
    recordIf(IsolationPhenomenon.G1C, cycle, antiEdges == 0);
    recordIf(IsolationPhenomenon.G_SINGLE, cycle, antiEdges == 1);
    recordIf(IsolationPhenomenon.G_NONADJACENT, cycle, antiEdges > 0 && !adjacent);
    recordIf(
        IsolationPhenomenon.G2_ITEM,
        cycle,
        antiEdges > 0 && cycle.stream().noneMatch(edge -> edge.kind() == Kind.SEARCH_ANTI));
    recordIf(IsolationPhenomenon.G2, cycle, antiEdges > 0);
  }

  private void recordIf(IsolationPhenomenon phenomenon, List<Edge> cycle, boolean matches) {
    if (matches) {
      shortest.merge(phenomenon, cycle.size(), Math::min);
    }
  }

  private record Edge(Kind kind, int from, int to) {}
}
