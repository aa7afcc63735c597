import api.Checkout;
import api.Gateway;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

/// The claim stops a double click. But a retry has a new key, and a crash leaves the claim forever.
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
    String claim = "UPDATE orders SET status = 'PAYING' WHERE id = ? AND status = 'NEW'";
    if (jdbc.update(claim, orderId) == 0) {
      String status = "SELECT status FROM orders WHERE id = ?";
      if (jdbc.queryForObject(status, String.class, orderId).equals("PAID")) {
        return true;
      }
      throw new IllegalStateException("the order is being paid");
    }
    int cents =
        jdbc.queryForObject("SELECT cents FROM orders WHERE id = ?", Integer.class, orderId);
    boolean isCharged = false;
    try {
      isCharged = gateway.charge(UUID.randomUUID().toString(), orderId, cents);
      return isCharged;
    } finally {
      jdbc.update("UPDATE orders SET status = ? WHERE id = ?", isCharged ? "PAID" : "NEW", orderId);
    }
  }
}
