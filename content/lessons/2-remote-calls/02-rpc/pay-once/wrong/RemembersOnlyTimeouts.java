import api.Checkout;
import api.Gateway;
import api.GatewayTimeoutException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/// A crash after the charge runs no catch block, and so leaves no trace of the payment.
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
    String paid = "SELECT status = 'PAID' FROM orders WHERE id = ?";
    if (jdbc.queryForObject(paid, Boolean.class, orderId)) {
      return true;
    }
    int cents =
        jdbc.queryForObject("SELECT cents FROM orders WHERE id = ?", Integer.class, orderId);
    try {
      if (!gateway.charge("order-" + orderId, orderId, cents)) {
        return false;
      }
    } catch (GatewayTimeoutException e) {
      jdbc.update("UPDATE orders SET status = 'UNKNOWN' WHERE id = ? AND status = 'NEW'", orderId);
      throw e;
    }
    jdbc.update("UPDATE orders SET status = 'PAID' WHERE id = ?", orderId);
    return true;
  }

  @Scheduled(fixedDelay = 20_000)
  public void retry() {
    jdbc.queryForList("SELECT id FROM orders WHERE status = 'UNKNOWN'", Long.class)
        .forEach(this::pay);
  }
}
