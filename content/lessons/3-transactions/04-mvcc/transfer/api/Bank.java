package api;

/// Moves money between accounts.
///
/// The database has these tables:
///
/// ```sql
/// CREATE TABLE accounts (id BIGINT PRIMARY KEY, balance INT NOT NULL);
/// CREATE TABLE transfers (transfer_id BIGINT NOT NULL,
///   from_id BIGINT NOT NULL, to_id BIGINT NOT NULL, amount INT NOT NULL);
/// ```
public interface Bank {

  /// Moves a positive amount to another account, and adds a row to `transfers`.
  ///
  /// @param transferId the same in every request for this transfer
  /// @return true if the transfer is made, now or earlier; false if the balance is too low
  /// @throws Exception for any other result
  boolean transfer(long transferId, long fromId, long toId, int amount) throws Exception;
}
