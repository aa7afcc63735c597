package dev.faultline.custom.run;

import dev.faultline.sim.metering.Meter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// A register. A write and its reads are adjacent in every linearization, so the history is
/// linearizable unless two such groups must each precede the other.
final class UniqueValueRegister extends UniqueValueObject {
  /// The latest request of a read of each write, by rank.
  private final List<Integer> lastReads = new ArrayList<>();

  UniqueValueRegister(Object initial) {
    Write write = new Write(initial, -1);
    writes.put(initial, write);
    markVisible(write, -1);
  }

  @Override
  void onRead(Read read) {
    Write seen = observe(read.value(), read);
    lastReads.addAll(Collections.nCopies(visible.size() - lastReads.size(), -1));
    lastReads.set(seen.rank, Math.max(lastReads.get(seen.rank), read.requestedAt()));
    Meter.tick(visible.size());
    for (Write other : visible.reversed()) {
      if (!other.equals(seen) && precedes(seen, other) && precedes(other, seen)) {
        throw new ModelViolation("overwritten", seen.value, other.value);
      }
    }
  }

  @Override
  List<Integer> witnesses(Write write) {
    return List.of(
        write.requestedAt,
        write.visibleAt,
        write.rank < lastReads.size() ? lastReads.get(write.rank) : NEVER);
  }

  private boolean precedes(Write first, Write second) {
    return first.visibleAt < Math.max(second.requestedAt, lastReads.get(second.rank));
  }
}
