import api.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// The first row for an order decides its outcome. A job pays the refunds that are owed.
@Service
public class MyOrders implements Orders {
  private final JdbcTemplate jdbc;
  private final Refunds refunds;

  MyOrders(JdbcTemplate jdbc, Refunds refunds) {
    this.jdbc = jdbc;
    this.refunds = refunds;
  }

  @Override
  @Transactional
  public boolean cancel(long orderId) {
    if (decide(orderId, "CANCELLED")) {
      String item = "(SELECT item_id FROM orders WHERE id = ?)";
      jdbc.update("UPDATE items SET stock = stock + 1 WHERE id = " + item, orderId);
    }
    return outcomeOf(orderId).equals("CANCELLED");
  }

  @Override
  @Transactional
  public void paid(long orderId) {
    if (!decide(orderId, "PAID") && outcomeOf(orderId).equals("CANCELLED")) {
      jdbc.update("INSERT IGNORE INTO owed (order_id) VALUES (?)", orderId);
    }
  }

  @Scheduled(fixedDelay = 10_000)
  public void refund() {
    for (long orderId : jdbc.queryForList("SELECT order_id FROM owed", Long.class)) {
      refunds.refund("refund-" + orderId, orderId);
      jdbc.update("DELETE FROM owed WHERE order_id = ?", orderId);
    }
  }

  private boolean decide(long orderId, String status) {
    if (jdbc.update("INSERT IGNORE INTO outcomes VALUES (?, ?)", orderId, status) == 0) {
      return false;
    }
    jdbc.update("UPDATE orders SET status = ? WHERE id = ?", status, orderId);
    return true;
  }

  private String outcomeOf(long orderId) {
    String read = "SELECT status FROM outcomes WHERE order_id = ?";
    return jdbc.queryForObject(read, String.class, orderId);
  }
}
