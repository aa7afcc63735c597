import api.Checkout;
import api.Gateway;
import api.GatewayTimeoutException;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcTemplate;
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
    try {
      if (!gateway.charge(UUID.randomUUID().toString(), orderId, cents)) {
        return false;
      }
    } catch (GatewayTimeoutException e) {
      return false;
    }
    jdbc.update("UPDATE orders SET status = 'PAID' WHERE id = ?", orderId);
    return true;
  }
}
