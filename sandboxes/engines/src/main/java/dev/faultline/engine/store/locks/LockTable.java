package dev.faultline.engine.store.locks;

import dev.faultline.engine.store.api.Lock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/// The locks that transactions hold and wait for, as the database sees them.
final class LockTable {

  private final Map<Integer, List<Lock>> held = new LinkedHashMap<>();

  /// In FIFO order.
  private final Map<Integer, Lock> awaited = new LinkedHashMap<>();

  void granted(Lock lock) {
    awaited.remove(lock.transaction());
    held.computeIfAbsent(lock.transaction(), _ -> new ArrayList<>()).add(lock);
  }

  void waits(Lock lock) {
    awaited.put(lock.transaction(), lock);
  }

  void ended(int transaction) {
    held.remove(transaction);
    awaited.remove(transaction);
  }

  /// In FIFO order.
  Collection<Lock> awaitedLocks() {
    return List.copyOf(awaited.values());
  }

  /// Whether a held or earlier requested lock conflicts with `lock`.
  boolean isBlocked(Lock lock) {
    return !blockersOf(lock).isEmpty();
  }

  /// Whether `lock` is part of a cycle in the wait-for graph.
  boolean isDeadlocked(Lock lock) {
    Set<Integer> seen = new TreeSet<>();
    List<Integer> next = new ArrayList<>(blockersOf(lock));
    while (!next.isEmpty()) {
      int transaction = next.removeLast();
      if (transaction == lock.transaction()) {
        return true;
      }
      Lock requested = awaited.get(transaction);
      if (requested != null && seen.add(transaction)) {
        next.addAll(blockersOf(requested));
      }
    }
    return false;
  }

  /// A waiting transaction with no blocker that can make progress; 0 if there is none.
  int stuckTransaction() {
    for (Lock lock : awaited.values()) {
      if (!canProgress(lock, new TreeSet<>())) {
        return lock.transaction();
      }
    }
    return 0;
  }

  /// Why a [#stuckTransaction] is stuck: the transactions of a deadlock, each waiting for the next,
  /// or a single one that waits although nothing blocks it.
  List<Integer> causeOfWait(int transaction) {
    List<Integer> path = new ArrayList<>();
    int next = transaction;
    while (!path.contains(next)) {
      path.add(next);
      Set<Integer> blockers = blockersOf(Objects.requireNonNull(awaited.get(next)));
      if (blockers.isEmpty()) {
        return List.of(next);
      }
      next = blockers.iterator().next();
    }
    return path.subList(path.indexOf(next), path.size());
  }

  /// Whether `lock` waits, directly or transitively, for a transaction that is not waiting.
  private boolean canProgress(Lock lock, Set<Integer> seen) {
    for (int transaction : blockersOf(lock)) {
      Lock requested = awaited.get(transaction);
      if (requested == null || (seen.add(transaction) && canProgress(requested, seen))) {
        return true;
      }
    }
    return false;
  }

  /// The transactions that hold a conflicting lock, or requested one earlier.
  Set<Integer> blockersOf(Lock lock) {
    Set<Integer> others = new TreeSet<>();
    held.values().forEach(locks -> locks.forEach(other -> addIfConflicting(others, lock, other)));
    for (Lock other : awaited.values()) {
      if (other.transaction() == lock.transaction()) {
        break;
      }
      addIfConflicting(others, lock, other);
    }
    return others;
  }

  private static void addIfConflicting(Set<Integer> others, Lock lock, Lock other) {
    boolean overlaps = lock.from() <= other.to() && other.from() <= lock.to();
    if (other.transaction() != lock.transaction()
        && overlaps
        && (lock.isExclusive() || other.isExclusive())) {
      others.add(other.transaction());
    }
  }
}
