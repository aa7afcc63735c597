package dev.faultline.engine.remote.transfer;

import dev.faultline.api.Disk;
import dev.faultline.api.Payload;
import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.value.PayloadByteSize;
import dev.faultline.sim.value.PayloadValues;
import dev.faultline.sim.value.StoredValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The data that the server has written, across its restarts. Unlike on a plain disk, a crash
/// leaves nothing of what was not synced.
final class BankStorage {

  private static final int READ_COST = 8;

  private final Map<String, Row> synced = new LinkedHashMap<>();
  private final Map<String, Row> unsynced = new LinkedHashMap<>();
  private final List<Row> log = new ArrayList<>();
  private int syncedLog;

  private record Row(StoredValue stored, long bytes) {

    /// Measures the size immediately, so that any learner code that this runs is metered.
    static Row of(String key, StoredValue stored) {
      return new Row(stored, Math.max(1, key.length() + PayloadByteSize.of(stored.value())));
    }
  }

  /// A disk view of this storage. Writes and syncs also go to `delegate`, so they appear in the
  /// trace and can trigger a crash.
  Disk asDisk(Disk delegate) {
    return new Transactional(delegate);
  }

  /// Called when the underlying disk is synced.
  void commit() {
    synced.putAll(unsynced);
    unsynced.clear();
    syncedLog = log.size();
  }

  /// The server has crashed.
  void rollBack() {
    unsynced.clear();
    log.subList(syncedLog, log.size()).clear();
  }

  /// The size of all data that is visible to the server.
  long bytes() {
    long bytes = 0;
    for (Map.Entry<String, Row> row : synced.entrySet()) {
      bytes += unsynced.containsKey(row.getKey()) ? 0 : row.getValue().bytes();
    }
    return bytes + bytes(unsynced.values()) + bytes(log);
  }

  private static long bytes(Iterable<Row> rows) {
    long bytes = 0;
    for (Row row : rows) {
      bytes += row.bytes();
    }
    return bytes;
  }

  private final class Transactional implements Disk {

    private final Disk delegate;

    Transactional(Disk delegate) {
      this.delegate = delegate;
    }

    @Override
    public void put(String key, Payload value) {
      delegate.put(key, value);
      unsynced.put(key, Row.of(key, StoredValue.written(value, delegate)));
    }

    @Override
    public Optional<Payload> get(String key) {
      Meter.tick(READ_COST);
      Row row = unsynced.containsKey(key) ? unsynced.get(key) : synced.get(key);
      return row == null ? Optional.empty() : Optional.of(read(row));
    }

    @Override
    public void append(Payload entry) {
      delegate.append(entry);
      log.add(Row.of("", StoredValue.written(entry, delegate)));
    }

    @Override
    public List<Payload> log() {
      Meter.tick(READ_COST + log.size());
      return PayloadValues.copy(log.stream().map(row -> row.stored().value()).toList());
    }

    @Override
    public void sync() {
      delegate.sync();
    }

    private static Payload read(Row row) {
      Meter.tick((int) (row.bytes() / Long.BYTES));
      return row.stored().read();
    }
  }
}
