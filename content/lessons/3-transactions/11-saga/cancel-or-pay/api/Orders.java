package api;

/// Settles orders. Each is `NEW` and holds one of its item, until it is `PAID` or `CANCELLED`.
///
/// The database has these tables:
///
/// ```sql
/// CREATE TABLE items (id BIGINT PRIMARY KEY, stock INT NOT NULL);
/// CREATE TABLE orders (
///   id BIGINT PRIMARY KEY, item_id BIGINT NOT NULL, status VARCHAR(20) NOT NULL);
/// ```
public interface Orders {

  /// Cancels an order that is not paid, and returns its item to the stock.
  ///
  /// @return true if the order is cancelled, now or earlier; false if it is paid
  /// @throws Exception for any other result
  boolean cancel(long orderId) throws Exception;

  /// The payment provider reports that it has the customer's money. The order becomes paid or, if
  /// it is cancelled, the money goes back.
  ///
  /// @throws Exception to have the provider report it again
  void paid(long orderId) throws Exception;
}
