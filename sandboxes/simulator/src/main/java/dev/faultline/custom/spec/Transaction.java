package dev.faultline.custom.spec;

/// Collects the statements of one transaction, in order. Each key holds a list, initially empty.
public interface Transaction {
  /// Appends `value`, which no other statement may append to this key.
  void append(Object key, Object value);

  /// Reads the whole list, including the transaction's own earlier appends.
  void read(Object key);
}
