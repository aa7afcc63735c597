import api.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/// Needs no table: a job announces each order that has no parcel, and the listener locks the order.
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
    String take = "UPDATE items SET stock = stock - 1 WHERE id = ? AND stock > 0";
    if (jdbc.update(take, itemId) == 0) {
      jdbc.update("DELETE FROM orders WHERE id = ?", orderId);
      return false;
    }
    return true;
  }

  @Scheduled(fixedDelay = 10_000)
  public void relay() {
    String unshipped = "SELECT id FROM orders WHERE id NOT IN (SELECT order_id FROM parcels)";
    jdbc.queryForList(unshipped, Long.class).forEach(events::placed);
  }

  @Transactional
  @Override
  public void onPlaced(long orderId) {
    jdbc.queryForList("SELECT id FROM orders WHERE id = ? FOR UPDATE", Long.class, orderId);
    String count = "SELECT COUNT(*) FROM parcels WHERE order_id = ?";
    if (jdbc.queryForObject(count, Integer.class, orderId) == 0) {
      jdbc.update("INSERT INTO parcels (order_id) VALUES (?)", orderId);
    }
  }
}
