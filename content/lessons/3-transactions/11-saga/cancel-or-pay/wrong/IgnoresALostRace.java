import api.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// The condition protects the status, but nothing refunds when it fails.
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
    String cancel = "UPDATE orders SET status = 'CANCELLED' WHERE id = ? AND status = 'NEW'";
    if (jdbc.update(cancel, orderId) == 1) {
      String item = "(SELECT item_id FROM orders WHERE id = ?)";
      jdbc.update("UPDATE items SET stock = stock + 1 WHERE id = " + item, orderId);
    }
    return statusOf(orderId).equals("CANCELLED");
  }

  @Override
  public void paid(long orderId) {
    if (statusOf(orderId).equals("CANCELLED")) {
      refunds.refund("refund-" + orderId, orderId);
    } else {
      jdbc.update("UPDATE orders SET status = 'PAID' WHERE id = ? AND status = 'NEW'", orderId);
    }
  }

  private String statusOf(long orderId) {
    return jdbc.queryForObject("SELECT status FROM orders WHERE id = ?", String.class, orderId);
  }
}
