package dev.faultline.check.isolation;

/// A statement and its index in the history.
///
/// @param index in the history's statements, from 0
public record IndexedTransactionOperation(int index, TransactionOperation statement) {

  int transaction() {
    return statement.transaction();
  }

  String describe() {
    return statement.describe();
  }
}
