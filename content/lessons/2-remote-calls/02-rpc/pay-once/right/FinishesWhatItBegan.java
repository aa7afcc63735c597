import api.Checkout;
import api.Gateway;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/// Commits its intention first. A job repeats the charge of every payment that is unfinished.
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
    jdbc.update("UPDATE orders SET status = 'PAYING' WHERE id = ? AND status <> 'PAID'", orderId);
    return finish(orderId);
  }

  @Scheduled(fixedDelay = 20_000)
  public void resume() {
    jdbc.queryForList("SELECT id FROM orders WHERE status = 'PAYING'", Long.class)
        .forEach(this::finish);
  }

  private boolean finish(long orderId) {
    int cents =
        jdbc.queryForObject("SELECT cents FROM orders WHERE id = ?", Integer.class, orderId);
    boolean isCharged = gateway.charge("order-" + orderId, orderId, cents);
    jdbc.update(
        "UPDATE orders SET status = ? WHERE id = ?", isCharged ? "PAID" : "DECLINED", orderId);
    return isCharged;
  }
}
