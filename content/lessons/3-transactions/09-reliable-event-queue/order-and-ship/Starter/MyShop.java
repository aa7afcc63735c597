import api.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

@Service
public class MyShop implements Shop {
  private final JdbcTemplate jdbc;
  private final TransactionTemplate transaction;
  private final OrderEvents events;

  MyShop(JdbcTemplate jdbc, TransactionTemplate transaction, OrderEvents events) {
    this.jdbc = jdbc;
    this.transaction = transaction;
    this.events = events;
  }

  @Override
  public boolean place(long orderId, long itemId) {
    return transaction.execute(status -> store(orderId, itemId));
  }

  private boolean store(long orderId, long itemId) {
    if (jdbc.update("INSERT IGNORE INTO orders SET id = ?, item_id = ?", orderId, itemId) == 0) {
      return true;
    }
    events.placed(orderId);
    String take = "UPDATE items SET stock = stock - 1 WHERE id = ? AND stock > 0";
    if (jdbc.update(take, itemId) == 0) {
      jdbc.update("DELETE FROM orders WHERE id = ?", orderId);
      return false;
    }
    return true;
  }

  @Override
  public void onPlaced(long orderId) {
    jdbc.update("INSERT INTO parcels (order_id) VALUES (?)", orderId);
  }
}
