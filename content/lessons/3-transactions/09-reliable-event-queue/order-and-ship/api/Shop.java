package api;

/// Takes orders, and ships them.
///
/// The database has these tables:
///
/// ```sql
/// CREATE TABLE items (id BIGINT PRIMARY KEY, stock INT NOT NULL);
/// CREATE TABLE orders (id BIGINT PRIMARY KEY, item_id BIGINT NOT NULL);
/// CREATE TABLE parcels (order_id BIGINT NOT NULL);
/// ```
public interface Shop {

  /// Stores the order, and takes one of the item from the stock.
  ///
  /// @return true if the order is stored, now or earlier; false if the item is sold out
  /// @throws Exception for any other result
  boolean place(long orderId, long itemId) throws Exception;

  /// The warehouse's listener, which ships an order by adding its parcel. The broker calls it for
  /// each [OrderEvents#placed], on either instance.
  ///
  /// @throws Exception to have the message delivered again
  void onPlaced(long orderId) throws Exception;
}
