import api.Checkout;
import api.Gateway;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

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
    if (!gateway.charge("order-" + orderId, orderId, cents)) {
      return false;
    }
    jdbc.update("UPDATE orders SET status = 'PAID' WHERE id = ?", orderId);
    return true;
  }

  // The provider's records are the truth, whatever became of the request.
  @Scheduled(fixedDelay = 30_000)
  public void reconcile() {
    for (long orderId : gateway.statement()) {
      jdbc.update("UPDATE orders SET status = 'PAID' WHERE id = ? AND status <> 'PAID'", orderId);
    }
  }
}
