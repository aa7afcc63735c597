package dev.faultline.custom.api;

import dev.faultline.api.Disk;

/// A [Disk] from which data can also be removed, as log compaction needs.
///
/// A removal is a write: it is one atomic I/O step, is visible at once, and is durable only after
/// the next `sync()`. A crash may keep a removal from the log and lose an earlier `put`, or the
/// reverse. So sync a snapshot before you drop the entries that it replaces, and store an index in
/// each entry.
///
/// Within the log, a removal is never reordered. It survives a crash only if all earlier changes to
/// the log do, and later changes survive only if it does.
public interface NodeDisk extends Disk {
  /// Removes `key` and its value, if there is one.
  void delete(String key);

  /// Removes the oldest `count` entries of the log. The next entry is then at position 0 of
  /// `log()`.
  ///
  /// @throws IllegalArgumentException unless `count` is from 0 to the size of the log
  void dropLogPrefix(int count);

  /// Keeps the oldest `size` entries of the log, and removes the others.
  ///
  /// @throws IllegalArgumentException unless `size` is from 0 to the size of the log
  void truncateLog(int size);

  /// The size of all keys, values and log entries that are readable now, as a disk budget counts
  /// it.
  ///
  /// - A number, boolean, `char` or enum constant has 8 bytes.
  /// - A key, `String` or `byte[]` has 1 byte plus its length.
  /// - A record, collection or `Optional` has 1 byte plus its contents, and `null` has 1 byte.
  ///
  /// For example, `put("vote", new Vote(3, "ab"))` takes 5 + 1 + 8 + 3 = 17 bytes.
  long sizeBytes();
}
