package dev.faultline.check.isolation;

/// A history with indexes for lookups.
record IndexedTransactionHistory(
    TransactionIndex index, CommittedVersionOrder versions, PredicateChangeFinder matches) {

  static IndexedTransactionHistory of(TransactionHistory history) {
    TransactionIndex index = new TransactionIndex(history.initialVersions(), history.statements());
    CommittedVersionOrder versions = new CommittedVersionOrder(index, history.orders());
    return new IndexedTransactionHistory(
        index, versions, new PredicateChangeFinder(versions, history.conditions()));
  }
}
