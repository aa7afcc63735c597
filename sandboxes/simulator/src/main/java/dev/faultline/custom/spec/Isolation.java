package dev.faultline.custom.spec;

/// An isolation level that transactions must meet.
public enum Isolation {
  /// No dirty writes and no dirty reads.
  READ_COMMITTED,
  /// Also no lost updates and no read skew. Write skew and old snapshots are allowed.
  SNAPSHOT_ISOLATION,
  /// Some serial order explains all reads.
  SERIALIZABLE,
  /// In that order, a transaction follows all that were acknowledged before its request.
  STRICT_SERIALIZABLE
}
