import api.Orders;
import api.RefundTimeoutException;
import api.Refunds;
import dev.faultline.engine.spring.spec.ServiceBuilder;
import dev.faultline.engine.spring.spec.ServiceSpecification;

public class Spec implements ServiceSpecification {
  @Override
  public void define(ServiceBuilder exercise) {
    exercise.service(Orders.class);
    exercise.describe("cancel", "Order {orderId} is to be cancelled.", "请求取消订单 {orderId}。");
    exercise.describe(
        "paid", "The provider reports the payment of order {orderId}.", "支付平台通知：订单 {orderId} 已付款。");
    exercise.settlesInSeconds(60);
    exercise.tables(
        """
        CREATE TABLE items (id BIGINT PRIMARY KEY, stock INT NOT NULL);
        CREATE TABLE orders (
          id BIGINT PRIMARY KEY, item_id BIGINT NOT NULL, status VARCHAR(20) NOT NULL);
        INSERT INTO items (id, stock) VALUES (7, 0);
        INSERT INTO orders (id, item_id, status) VALUES (1, 7, 'NEW'), (2, 7, 'NEW')
        """);
    exercise.ledgers(
        "CREATE TABLE refunded (refund_key VARCHAR(100) PRIMARY KEY, order_id BIGINT)");
    exercise
        .remote(Refunds.class, RefundTimeoutException.class)
        .takesMillis(200)
        .runs("refund", "INSERT IGNORE INTO refunded VALUES (:key, :orderId)");
    scenarios(exercise);
    rules(exercise);
  }

  private static void scenarios(ServiceBuilder exercise) {
    exercise
        .scenario("two-cancels")
        .requests("cancel(1)", "cancel(1)")
        .requests("cancel(2)", "cancel(1)", "cancel(2)")
        .requests("paid(1)", "cancel(2)", "wait 1000", "cancel(1)", "paid(2)")
        .races();
    exercise
        .scenario("last-second")
        .requests("paid(1)", "cancel(1)")
        .requests("cancel(2)", "paid(2)")
        .requests("paid(1)", "cancel(1)", "cancel(1)")
        .races();
    exercise
        .scenario("outage")
        .requests("cancel(1)", "paid(1)")
        .requests("cancel(2)", "paid(2)", "paid(2)")
        .requests("paid(1)", "paid(1)", "cancel(1)")
        .races()
        .timeouts()
        .lateEffects()
        .pauses()
        .crashes()
        .lostKeys();
  }

  private static void rules(ServiceBuilder exercise) {
    exercise.always(
        "stock",
        """
        SELECT i.stock, (SELECT COUNT(*) FROM orders o WHERE o.status = 'CANCELLED') AS cancelled
        FROM items i WHERE i.stock > (SELECT COUNT(*) FROM orders o WHERE o.status = 'CANCELLED')
        """,
        "Too much stock: the cancelled orders are {cancelled}, but the stock has grown to {stock}.",
        "库存多了：取消的订单数是 {cancelled}，库存却增加到了 {stock}。");
    exercise.atEnd(
        "stock",
        """
        SELECT i.stock, (SELECT COUNT(*) FROM orders o WHERE o.status = 'CANCELLED') AS cancelled
        FROM items i WHERE i.stock < (SELECT COUNT(*) FROM orders o WHERE o.status = 'CANCELLED')
        """,
        "Lost stock: the cancelled orders are {cancelled}, but the stock is only {stock}.",
        "库存少了：取消的订单数是 {cancelled}，库存却只有 {stock}。");
    exercise.always(
        "decided",
        """
        SELECT r.order_id, r.result, o.status FROM requests r LEFT JOIN orders o ON o.id = r.order_id
        WHERE r.result IS NOT NULL
          AND COALESCE(o.status, '') <> CASE r.result WHEN 'true' THEN 'CANCELLED' ELSE 'PAID' END
        """,
        "Two outcomes: cancel has returned {result}, but order {order_id} is {status}.",
        "结局不一致：cancel 返回过 {result}，订单 {order_id} 却是 {status}。");
    exercise.always(
        "decided",
        """
        SELECT o.id, o.status FROM orders o WHERE o.status IN ('PAID', 'CANCELLED') AND NOT EXISTS (
          SELECT 1 FROM requests r WHERE r.order_id = o.id
            AND r.method = CASE o.status WHEN 'PAID' THEN 'paid' ELSE 'cancel' END)
        """,
        "Nobody asked for this: order {id} is {status} without such a request.",
        "没有人这样要求：订单 {id} 没有收到相应的请求，却变成了 {status}。");
    exercise.always(
        "money",
        "SELECT order_id FROM refunded GROUP BY order_id HAVING COUNT(*) > 1",
        "Refunded twice: order {order_id} has two refunds.",
        "重复退款：订单 {order_id} 退了两次款。");
    exercise.always(
        "money",
        """
        SELECT f.order_id FROM refunded f WHERE f.order_id NOT IN (
          SELECT o.id FROM orders o JOIN requests r ON r.order_id = o.id
          WHERE o.status = 'CANCELLED' AND r.method = 'paid')
        """,
        "A wrong refund: order {order_id} is refunded, but is not both cancelled and paid for.",
        "退错了款：订单 {order_id} 退了款，可它并不是既已取消、又已付款。");
    exercise.atEnd(
        "money",
        """
        SELECT o.id, o.status FROM orders o JOIN requests r ON r.order_id = o.id
        WHERE r.method = 'paid' AND o.status <> 'PAID' AND o.id NOT IN (SELECT order_id FROM refunded)
        """,
        "The shop keeps the money: order {id} was paid for, is {status}, and has no refund.",
        "钱被商城留下了：订单 {id} 付过款，状态是 {status}，却没有退款。");
  }
}
