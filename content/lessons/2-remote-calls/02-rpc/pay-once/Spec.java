import api.Checkout;
import api.Gateway;
import api.GatewayTimeoutException;
import dev.faultline.engine.spring.spec.ServiceBuilder;
import dev.faultline.engine.spring.spec.ServiceSpecification;

public class Spec implements ServiceSpecification {
  @Override
  public void define(ServiceBuilder exercise) {
    exercise.service(Checkout.class);
    exercise.describe("pay", "The customer pays order {orderId}.", "顾客支付订单 {orderId}。");
    exercise.connections(2);
    exercise.settlesInSeconds(120);
    exercise.tables(
        """
        CREATE TABLE orders (
          id BIGINT PRIMARY KEY, cents INT NOT NULL, status VARCHAR(20) NOT NULL DEFAULT 'NEW');
        INSERT INTO orders (id, cents) VALUES (1, 500), (2, 500), (3, 990), (4, 120), (5, 350),
          (6, 800), (7, 640), (8, 270), (9, 430), (10, 150), (11, 720), (12, 560)
        """);
    gateway(exercise);
    scenarios(exercise);
    rules(exercise);
  }

  private static void gateway(ServiceBuilder exercise) {
    exercise.ledgers(
        """
        CREATE TABLE charges (charge_key VARCHAR(100) PRIMARY KEY, order_id BIGINT, cents INT);
        CREATE TABLE declined (order_id BIGINT PRIMARY KEY);
        INSERT INTO declined VALUES (3)
        """);
    exercise
        .remote(Gateway.class, GatewayTimeoutException.class)
        .takesMillis(500)
        .runs(
            "charge",
            """
            INSERT IGNORE INTO charges SELECT :key, :orderId, :cents
              WHERE :orderId NOT IN (SELECT order_id FROM declined);
            SELECT TRUE FROM charges WHERE charge_key = :key
            """)
        .runs("isCharged", "SELECT TRUE FROM charges WHERE charge_key = :key")
        .runs("statement", "SELECT order_id FROM charges ORDER BY order_id");
  }

  private static void scenarios(ServiceBuilder exercise) {
    exercise
        .scenario("double-click")
        .requests("pay(1)", "pay(1)")
        .requests("pay(2)", "pay(3)", "pay(2)", "pay(1)")
        .requests("pay(4)", "wait 470", "pay(4)", "pay(4)")
        .requests("pay(3)", "pay(5)", "wait 2000", "pay(5)", "pay(3)")
        .races();
    exercise
        .scenario("busy")
        .requests(
            "pay(1)", "pay(2)", "pay(3)", "pay(4)", "pay(5)", "pay(6)", "pay(7)", "pay(8)",
            "pay(9)", "pay(10)", "pay(11)", "pay(12)");
    exercise
        .scenario("timeouts")
        .requests("pay(1)")
        .requests("pay(2)", "pay(2)")
        .requests("pay(3)", "pay(4)")
        .races()
        .timeouts()
        .lateEffects()
        .pauses()
        .crashes()
        .lostKeys();
    exercise
        .scenario("walks-away")
        .requests("pay(1) without retry")
        .requests("pay(2) without retry")
        .requests("pay(3) without retry", "pay(4) without retry")
        .requests("pay(5) without retry", "wait 3000", "pay(5) without retry")
        .timeouts()
        .lateEffects()
        .pauses()
        .crashes()
        .lostKeys();
  }

  private static void rules(ServiceBuilder exercise) {
    exercise.always(
        "once",
        "SELECT order_id FROM charges GROUP BY order_id HAVING COUNT(*) > 1",
        "Charged twice: the provider has two charges for order {order_id}.",
        "重复扣款：支付平台对订单 {order_id} 扣了两次款。");
    exercise.always(
        "once",
        """
        SELECT c.order_id, c.cents FROM charges c WHERE NOT EXISTS (
          SELECT 1 FROM requests r JOIN orders o ON o.id = r.order_id
          WHERE o.id = c.order_id AND o.cents = c.cents)
        """,
        "A wrong charge: nobody asked to pay {cents} cents for order {order_id}.",
        "扣错了款：没有人要求为订单 {order_id} 支付 {cents} 分。");
    exercise.always(
        "honest",
        "SELECT id FROM orders WHERE status = 'PAID' AND id NOT IN (SELECT order_id FROM charges)",
        "Not charged: order {id} is PAID, but the provider has no charge for it.",
        "没有扣款：订单 {id} 的状态是 PAID，支付平台却没有它的扣款。");
    exercise.always(
        "honest",
        """
        SELECT order_id FROM requests WHERE result = 'true'
          AND order_id NOT IN (SELECT id FROM orders WHERE status = 'PAID')
        """,
        "A false yes: pay has returned true, but order {order_id} is not PAID.",
        "答复不实：pay 返回了 true，订单 {order_id} 的状态却不是 PAID。");
    exercise.always(
        "honest",
        """
        SELECT order_id FROM requests WHERE result = 'false'
          AND order_id NOT IN (SELECT order_id FROM declined)
        """,
        "A false no: pay returned false for order {order_id}, whose card was not declined. If you do not know the result, throw.",
        "答复不实：订单 {order_id} 的卡没有被拒绝，pay 却返回了 false。不知道结果时，请抛出异常。");
    exercise.atEnd(
        "recorded",
        "SELECT order_id FROM charges WHERE order_id NOT IN (SELECT id FROM orders WHERE status = 'PAID')",
        "A missing payment: the provider has charged order {order_id}, but two minutes later it is still not PAID.",
        "掉单：支付平台已经对订单 {order_id} 扣款，两分钟之后它的状态仍然不是 PAID。");
    exercise.atEndIfCalm(
        "quick",
        """
        SELECT MIN(id) AS id, CAST(MAX(answered_ms - sent_ms) AS INT) AS ms FROM requests
        GROUP BY order_id HAVING COUNT(*) = 1 AND MAX(answered_ms - sent_ms) > 1400
        """,
        "Too slow: req{id} took {ms} ms, and the limit is 1,400 ms. Does it wait for a lock or a connection that another order holds?",
        "太慢：req{id} 用了 {ms} ms，上限是 1400 ms。它是不是在等别的订单占着的锁或连接？");
  }
}
