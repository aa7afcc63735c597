package dev.faultline.sim.disk;

import dev.faultline.api.Payload;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/// The log of a [SimulatedDisk], and its unsynced changes.
final class SimulatedDiskLog {
  final List<Payload> entries = new ArrayList<>();

  private final List<Payload> durable = new ArrayList<>();
  private final List<Change> unsynced = new ArrayList<>();

  private sealed interface Change {
    void applyTo(List<Payload> log);
  }

  private record Append(Payload entry) implements Change {
    @Override
    public void applyTo(List<Payload> log) {
      log.add(entry);
    }
  }

  private record Remove(int from, int to) implements Change {
    @Override
    public void applyTo(List<Payload> log) {
      log.subList(from, to).clear();
    }
  }

  void append(Payload entry) {
    change(new Append(entry));
  }

  void remove(int from, int to) {
    change(new Remove(from, to));
  }

  private void change(Change change) {
    change.applyTo(entries);
    unsynced.add(change);
  }

  int unsyncedCount() {
    return unsynced.size();
  }

  void sync() {
    for (int i = 0; i < unsynced.size(); i++) {
      unsynced.get(i).applyTo(durable);
    }
    unsynced.clear();
  }

  /// Keeps the unsynced changes that `survives` selects, and passes their indices to `kept`. A
  /// removal is a barrier: if it or an earlier change is lost, nothing from it on is kept.
  void crash(IntPredicate survives, IntConsumer kept) {
    boolean hasGap = false;
    for (int i = 0; i < unsynced.size(); i++) {
      hasGap |= !survives.test(i);
      if (hasGap && unsynced.get(i) instanceof Remove) {
        break;
      }
      if (survives.test(i)) {
        unsynced.get(i).applyTo(durable);
        kept.accept(i);
      }
    }
    unsynced.clear();
    entries.clear();
    entries.addAll(durable);
  }
}
