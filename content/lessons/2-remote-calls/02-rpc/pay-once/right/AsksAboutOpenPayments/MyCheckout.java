import api.Checkout;
import api.Gateway;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/// Stores a random key with each payment. A job keeps asking about the open ones.
@Service
public class MyCheckout implements Checkout {
  private final JdbcTemplate jdbc;
  private final Gateway gateway;

  MyCheckout(JdbcTemplate jdbc, Gateway gateway) {
    this.jdbc = jdbc;
    this.gateway = gateway;
  }

  @Override
  public boolean pay(long orderId) {
    String add = "INSERT IGNORE INTO payments (order_id, charge_key) VALUES (?, ?)";
    jdbc.update(add, orderId, UUID.randomUUID().toString());
    int cents =
        jdbc.queryForObject("SELECT cents FROM orders WHERE id = ?", Integer.class, orderId);
    if (!gateway.charge(keyOf(orderId), orderId, cents)) {
      jdbc.update("UPDATE payments SET is_open = FALSE WHERE order_id = ?", orderId);
      return false;
    }
    record(orderId);
    return true;
  }

  @Scheduled(fixedDelay = 20_000)
  public void ask() {
    for (long orderId :
        jdbc.queryForList("SELECT order_id FROM payments WHERE is_open", Long.class)) {
      if (gateway.isCharged(keyOf(orderId))) {
        record(orderId);
      }
    }
  }

  private void record(long orderId) {
    jdbc.update("UPDATE orders SET status = 'PAID' WHERE id = ?", orderId);
    jdbc.update("UPDATE payments SET is_open = FALSE WHERE order_id = ?", orderId);
  }

  private String keyOf(long orderId) {
    String key = "SELECT charge_key FROM payments WHERE order_id = ?";
    return jdbc.queryForObject(key, String.class, orderId);
  }
}
