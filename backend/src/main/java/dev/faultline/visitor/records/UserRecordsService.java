package dev.faultline.visitor.records;

import dev.faultline.visitor.UserDataExportZip;
import dev.faultline.visitor.UserRecords;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Operates on a visitor's records across all stores.
@Service
public final class UserRecordsService {

  private final List<UserRecords> kinds;
  private final TransactionOperations transactions;

  UserRecordsService(List<UserRecords> kinds, TransactionOperations transactions) {
    this.kinds = List.copyOf(kinds);
    this.transactions = transactions;
  }

  void export(UUID visitor, UserDataExportZip export) {
    kinds.forEach(kind -> kind.export(visitor, export));
  }

  /// Puts together what two visitors have, who turned out to be one.
  public void move(UUID from, UUID to) {
    transactions.executeWithoutResult(_ -> kinds.forEach(kind -> kind.move(from, to)));
  }

  /// Deletes everything of `visitor` that does not belong to a course.
  public void delete(UUID visitor) {
    transactions.executeWithoutResult(_ -> kinds.forEach(kind -> kind.delete(visitor)));
  }
}
