import api.Bank;
import dev.faultline.engine.spring.spec.ServiceBuilder;
import dev.faultline.engine.spring.spec.ServiceSpecification;

public class Spec implements ServiceSpecification {
  @Override
  public void define(ServiceBuilder exercise) {
    exercise.service(Bank.class);
    exercise.describe(
        "transfer",
        "Transfer {transferId} is to move {amount} from account {fromId} to {toId}.",
        "转账 {transferId}：从账户 {fromId} 转 {amount} 到账户 {toId}。");
    exercise.connections(2);
    exercise.tables(
        """
        CREATE TABLE accounts (id BIGINT PRIMARY KEY, balance INT NOT NULL);
        CREATE TABLE transfers (transfer_id BIGINT NOT NULL,
          from_id BIGINT NOT NULL, to_id BIGINT NOT NULL, amount INT NOT NULL);
        INSERT INTO accounts (id, balance) VALUES (1, 100), (2, 100), (3, 100)
        """);
    scenarios(exercise);
    rules(exercise);
  }

  private static void scenarios(ServiceBuilder exercise) {
    exercise
        .scenario("same-account")
        .requests("transfer(11, 1, 2, 70)", "transfer(12, 1, 3, 60)")
        .requests("transfer(11, 1, 3, 100)", "transfer(12, 2, 3, 20)")
        .requests(
            "transfer(11, 1, 2, 30)",
            "transfer(12, 1, 2, 40)",
            "transfer(13, 1, 3, 50)",
            "transfer(14, 1, 3, 10)")
        .races();
    exercise
        .scenario("both-ways")
        .requests("transfer(11, 1, 2, 30)", "transfer(12, 2, 1, 20)")
        .requests("transfer(11, 3, 1, 80)", "transfer(12, 1, 3, 150)", "transfer(13, 1, 3, 40)")
        .requests("transfer(11, 1, 2, 10)", "transfer(12, 2, 3, 20)", "transfer(13, 3, 1, 30)")
        .races();
    exercise
        .scenario("retries")
        .requests("transfer(11, 1, 2, 30)")
        .requests("transfer(11, 1, 2, 70)", "transfer(11, 1, 2, 70)")
        .requests("transfer(11, 2, 1, 20)", "transfer(11, 2, 1, 20)", "transfer(12, 1, 2, 40)")
        .requests("transfer(11, 3, 1, 150)", "transfer(11, 3, 1, 150)")
        .races()
        .timeouts()
        .pauses()
        .crashes()
        .lostKeys();
  }

  private static void rules(ServiceBuilder exercise) {
    exercise.always(
        "conserved",
        """
        SELECT id, balance, expected FROM (
          SELECT a.id, a.balance,
            100 + (SELECT COALESCE(SUM(t.amount), 0) FROM transfers t WHERE t.to_id = a.id)
              - (SELECT COALESCE(SUM(t.amount), 0) FROM transfers t WHERE t.from_id = a.id) AS expected
          FROM accounts a) b
        WHERE balance <> expected
        """,
        "The books do not balance: account {id} has {balance}, but its transfers add up to {expected}.",
        "账对不上：账户 {id} 的余额是 {balance}，按转账记录算应该是 {expected}。");
    exercise.always(
        "conserved",
        "SELECT id, balance FROM accounts WHERE balance < 0",
        "Overdrawn: account {id} has {balance}.",
        "透支：账户 {id} 的余额是 {balance}。");
    exercise.always(
        "once",
        "SELECT transfer_id FROM transfers GROUP BY transfer_id HAVING COUNT(*) > 1",
        "Paid twice: transfer {transfer_id} was made two times.",
        "重复转账：转账 {transfer_id} 执行了两次。");
    exercise.atEnd(
        "honest",
        """
        SELECT r.transfer_id FROM requests r WHERE r.result = 'true' AND NOT EXISTS (
          SELECT 1 FROM transfers t WHERE t.transfer_id = r.transfer_id
            AND t.from_id = r.from_id AND t.to_id = r.to_id AND t.amount = r.amount)
        """,
        "A false yes: transfer {transfer_id} returned true, but was not made.",
        "答复不实：转账 {transfer_id} 返回了 true，却没有执行。");
    exercise.atEnd(
        "honest",
        """
        SELECT r.transfer_id FROM requests r WHERE r.result = 'false' AND r.amount <= 100 - (
          SELECT COALESCE(SUM(t.amount), 0) FROM transfers t
          WHERE t.from_id = r.from_id AND t.transfer_id <> r.transfer_id)
        """,
        "A false no: transfer {transfer_id} returned false, although the balance was enough for it.",
        "答复不实：余额足够完成转账 {transfer_id}，它却返回了 false。");
    exercise.atEndIfCalm(
        "smooth",
        "SELECT id FROM requests WHERE attempts > 1",
        "An error without a fault: req{id} threw, although requests only overlapped. Look for a deadlock, or a wait for a connection.",
        "没有故障却出了错：请求只是同时到达，req{id} 却抛出了异常。看看有没有死锁，或者在等连接。");
    exercise.atEndIfCalm(
        "smooth",
        "SELECT id, CAST(answered_ms - sent_ms AS INT) AS ms FROM requests WHERE answered_ms - sent_ms > 5000",
        "Too slow: req{id} took {ms} ms without any fault, and the limit is 5,000 ms.",
        "太慢：没有任何故障，req{id} 却用了 {ms} ms，上限是 5000 ms。");
  }
}
