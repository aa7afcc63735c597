import api.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Each method locks the order before it looks at the status.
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
    if (statusOf(orderId).equals("NEW")) {
      jdbc.update("UPDATE orders SET status = 'CANCELLED' WHERE id = ?", orderId);
      String item = "(SELECT item_id FROM orders WHERE id = ?)";
      jdbc.update("UPDATE items SET stock = stock + 1 WHERE id = " + item, orderId);
    }
    return statusOf(orderId).equals("CANCELLED");
  }

  @Override
  @Transactional
  public void paid(long orderId) {
    if (statusOf(orderId).equals("CANCELLED")) {
      refunds.refund("refund-" + orderId, orderId);
    } else {
      jdbc.update("UPDATE orders SET status = 'PAID' WHERE id = ?", orderId);
    }
  }

  private String statusOf(long orderId) {
    return jdbc.queryForObject(
        "SELECT status FROM orders WHERE id = ? FOR UPDATE", String.class, orderId);
  }
}
