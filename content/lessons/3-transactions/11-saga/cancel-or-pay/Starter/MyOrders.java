import api.*;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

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
  public void paid(long orderId) {
    if (statusOf(orderId).equals("CANCELLED")) {
      refunds.refund(UUID.randomUUID().toString(), orderId);
    } else {
      jdbc.update("UPDATE orders SET status = 'PAID' WHERE id = ?", orderId);
    }
  }

  private String statusOf(long orderId) {
    return jdbc.queryForObject("SELECT status FROM orders WHERE id = ?", String.class, orderId);
  }
}
