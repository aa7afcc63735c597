import api.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/// Sends right after the commit, and a job sends what that missed. The listener has an inbox.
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
    boolean isStored = transaction.execute(status -> store(orderId, itemId));
    if (isStored) {
      send(orderId);
    }
    return isStored;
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

  private void send(long orderId) {
    events.placed(orderId);
    jdbc.update("UPDATE orders SET is_sent = TRUE WHERE id = ?", orderId);
  }

  @Scheduled(fixedDelay = 5_000)
  public void relay() {
    jdbc.queryForList("SELECT id FROM orders WHERE NOT is_sent", Long.class).forEach(this::send);
  }

  @Transactional
  @Override
  public void onPlaced(long orderId) {
    if (jdbc.update("INSERT IGNORE INTO inbox (order_id) VALUES (?)", orderId) == 1) {
      jdbc.update("INSERT INTO parcels (order_id) VALUES (?)", orderId);
    }
  }
}
