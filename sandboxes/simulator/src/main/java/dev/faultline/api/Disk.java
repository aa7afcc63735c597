package dev.faultline.api;

import java.util.List;
import java.util.Optional;

/// The durable storage of one node: a map from keys to values, and a log.
///
/// A write is readable at once, but is durable only after the next {@link #sync()}, which acts like
/// fsync. A crash may keep none, some or all of the unsynced writes, and may keep a later write
/// while it loses an earlier one. Every `put`, `append` and `sync` is one I/O step, and a crash may
/// occur before or after each step.
///
/// A `put` is atomic: after a crash the key has either the new value or the old one. If an exercise
/// has torn writes, its task says so; the latest `put` may then leave neither value.
public interface Disk {

  /// Stores `value` under `key`, replacing any previous value.
  ///
  /// @throws IllegalArgumentException when `key` is longer than 1,000 characters
  void put(String key, Payload value);

  /// The value last put under `key`, synced or not; empty if there is none.
  Optional<Payload> get(String key);

  /// Adds `entry` at the end of the log.
  void append(Payload entry);

  /// All entries of the log, oldest first, as an unmodifiable list.
  List<Payload> log();

  /// Makes all writes so far durable.
  void sync();
}
