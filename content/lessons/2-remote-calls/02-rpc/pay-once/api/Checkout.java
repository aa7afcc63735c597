package api;

/// Takes the payment for an order.
///
/// The database has this table, in which every order starts with the status `NEW`:
///
/// ```sql
/// CREATE TABLE orders (id BIGINT PRIMARY KEY, cents INT NOT NULL, status VARCHAR(20) NOT NULL);
/// ```
public interface Checkout {

  /// Charges the order's price, and sets its status to `PAID`. Other statuses are up to you.
  ///
  /// @return true if the order is paid, now or earlier; false if the card is declined
  /// @throws Exception for any other result
  boolean pay(long orderId) throws Exception;
}
