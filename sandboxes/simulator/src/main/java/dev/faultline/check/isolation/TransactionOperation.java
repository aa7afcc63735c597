package dev.faultline.check.isolation;

import java.util.List;
import java.util.stream.Collectors;

/// One operation of a transaction. Its text is that of the papers: `w1(x=11)` is a write by T1.
public sealed interface TransactionOperation {

  /// Number of the transaction: 1 is T1.
  int transaction();

  /// A description, such as `T1 wrote x=11`.
  String describe();

  /// A write or a delete of one key.
  record Write(int transaction, KeyVersion version) implements TransactionOperation {

    @Override
    public String describe() {
      return "T%d wrote %s".formatted(transaction, version);
    }

    @Override
    public String toString() {
      return "w%d(%s)".formatted(transaction, version);
    }
  }

  /// A read of one key, and what it saw.
  record Read(int transaction, KeyVersion version) implements TransactionOperation {

    @Override
    public String describe() {
      return "T%d read %s".formatted(transaction, version);
    }

    @Override
    public String toString() {
      return "r%d(%s)".formatted(transaction, version);
    }
  }

  /// A read by a condition, such as a range. It finds out which keys match; where it fetches their
  /// values as well, a [Read] of each follows.
  ///
  /// @param condition name of a [TransactionHistory.Condition]
  /// @param seen the version that was looked at of each key, whether it matched or not. Nothing is
  ///   concluded about keys that are left out
  record Search(int transaction, String condition, List<KeyVersion> seen)
      implements TransactionOperation {

    public Search {
      seen = List.copyOf(seen);
    }

    @Override
    public String describe() {
      return "T%d searched %s".formatted(transaction, condition);
    }

    @Override
    public String toString() {
      return seen.stream()
          .map(KeyVersion::toString)
          .collect(Collectors.joining(" ", "r%d(%s: ".formatted(transaction, condition), ")"));
    }
  }

  /// The last statement of a committed transaction.
  record Commit(int transaction) implements TransactionOperation {

    @Override
    public String describe() {
      return "T%d committed".formatted(transaction);
    }

    @Override
    public String toString() {
      return "c" + transaction;
    }
  }

  /// The last statement of an aborted transaction.
  record Abort(int transaction) implements TransactionOperation {

    @Override
    public String describe() {
      return "T%d aborted".formatted(transaction);
    }

    @Override
    public String toString() {
      return "a" + transaction;
    }
  }
}
