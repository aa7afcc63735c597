package dev.faultline.sim.disk;

import dev.faultline.api.Payload;
import dev.faultline.sim.value.StoredValue;
import org.jspecify.annotations.Nullable;

/// The node that a [SimulatedDisk] belongs to. It meters and records each disk operation, and may
/// crash at one.
public interface DiskOwningNode {

  /// Charges `cost` steps to the strategy under test; the engine's own programs are free.
  void charge(int cost);

  /// Stops a strategy whose disk has too many unsynced writes or log entries.
  void checkDiskLimits(int unsyncedWrites, int logEntries);

  /// Returns `value` for a program to read: a copy if it is mutable.
  @Nullable Payload copy(@Nullable Payload value);

  /// Called before a write, which is an I/O step. Returns what to store: a copy if `value` is
  /// mutable.
  StoredValue beforeWrite(Payload value);

  /// Called after `value` was written under `key`.
  void afterWrite(String key, Payload value);

  /// Called before a deletion or truncation, which is an I/O step.
  void beforeRemoval();

  /// Called after a deletion or truncation.
  void afterRemoval(DiskRemoval removal);

  /// Called after a read that is recorded as an event.
  void afterRead(String content);

  /// Called before a sync, which is an I/O step.
  void beforeSync();

  /// Called after all writes were synced.
  void afterSync();
}
