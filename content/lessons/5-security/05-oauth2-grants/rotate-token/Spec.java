import api.Tokens;
import dev.faultline.engine.spring.spec.ServiceBuilder;
import dev.faultline.engine.spring.spec.ServiceSpecification;

public class Spec implements ServiceSpecification {
  private static final String REFUSED = "'InvalidGrantException'";
  private static final String GRANTED = "(SELECT * FROM requests WHERE result <> " + REFUSED + ")";
  private static final String ISSUED =
      "(SELECT session_id, token FROM first_tokens UNION ALL SELECT session_id, result FROM "
          + GRANTED
          + " g)";

  @Override
  public void define(ServiceBuilder exercise) {
    exercise.service(Tokens.class);
    exercise.describe(
        "refresh",
        "A client of session {sessionId} presents the token {token}.",
        "会话 {sessionId} 的客户端出示令牌 {token}。");
    exercise.tables(
        """
        CREATE TABLE sessions (id BIGINT PRIMARY KEY, revoked BOOLEAN NOT NULL DEFAULT FALSE);
        CREATE TABLE tokens (token VARCHAR(100) PRIMARY KEY,
          session_id BIGINT NOT NULL, used BOOLEAN NOT NULL DEFAULT FALSE);
        INSERT INTO sessions (id) VALUES (1), (2);
        INSERT INTO tokens (token, session_id) VALUES ('ann-0', 1), ('bob-0', 2)
        """);
    exercise.ledgers(
        """
        CREATE TABLE first_tokens (token VARCHAR PRIMARY KEY, session_id BIGINT);
        INSERT INTO first_tokens VALUES ('ann-0', 1), ('bob-0', 2)
        """);
    scenarios(exercise);
    rules(exercise);
  }

  private static void scenarios(ServiceBuilder exercise) {
    String ann = "refresh(1, 'ann-0')";
    String bob = "refresh(2, 'bob-0')";
    exercise
        .scenario("at-once")
        .requests(ann, ann)
        .requests(ann, "refresh(1, #1)", "refresh(1, #1)")
        .requests(bob, bob, ann, "refresh(1, #3)", "refresh(1, #4)")
        .requests("refresh(1, 'guess')", "refresh(1, 'bob-0')", "wait 300", ann, bob)
        .races();
    exercise
        .scenario("stolen")
        .requests(ann, "wait 300", ann, "wait 300", "refresh(1, #1)", bob)
        .requests(ann, "wait 300", "refresh(1, #1)", ann, "wait 300", "refresh(1, #2)")
        .requests(bob, bob, "wait 300", "refresh(2, #1)", "refresh(2, #2)")
        .races();
    exercise
        .scenario("outage")
        .requests(ann, "refresh(1, #1)")
        .requests(bob, "refresh(2, #1)", "refresh(2, #2)")
        .requests(ann, "wait 300", ann, "wait 5000", "refresh(1, #1)")
        .races()
        .timeouts()
        .pauses()
        .crashes()
        .lostKeys();
  }

  private static void rules(ServiceBuilder exercise) {
    exercise.always(
        "single",
        "SELECT token FROM " + GRANTED + " g GROUP BY token HAVING COUNT(*) > 1",
        "Two successors: the token {token} was accepted twice.",
        "两个后继：令牌 {token} 被接受了两次。");
    exercise.always(
        "single",
        "SELECT g.token, g.session_id FROM "
            + GRANTED
            + " g WHERE (g.session_id, g.token) NOT IN "
            + ISSUED,
        "A false token: {token} was accepted, but was never issued to session {session_id}.",
        "假令牌：{token} 被接受了，可它从来没有发给过会话 {session_id}。");
    exercise.always(
        "single",
        "SELECT token FROM " + ISSUED + " i GROUP BY token HAVING COUNT(*) > 1",
        "Not a new token: {token} was issued twice.",
        "不是新令牌：{token} 发放了两次。");
    exercise.always(
        "single",
        "SELECT id FROM requests WHERE answered_ms IS NOT NULL AND result IS NULL",
        "No successor: req{id} returned null.",
        "没有后继：req{id} 返回了 null。");
    exercise.always(
        "revoked",
        """
        SELECT reuse.token, later.id FROM %s first_use, requests reuse, %s later
        WHERE reuse.token = first_use.token AND reuse.session_id = first_use.session_id
          AND reuse.result = %s
          AND later.session_id = reuse.session_id AND later.sent_ms > reuse.answered_ms
        """
            .formatted(GRANTED, GRANTED, REFUSED),
        "The session lives on: a second use of {token} was refused, and yet req{id} got a new token afterwards.",
        "会话还活着：{token} 的第二次使用已经被拒绝，之后 req{id} 却仍然拿到了新令牌。");
    exercise.always(
        "works",
        """
        SELECT r.token FROM requests r WHERE r.result = %s AND (r.session_id, r.token) IN %s
          AND NOT EXISTS (SELECT 1 FROM requests o WHERE o.session_id = r.session_id
            GROUP BY o.token HAVING SUM(o.attempts) > 1)
        """
            .formatted(REFUSED, ISSUED),
        "Signed out for nothing: {token} was refused, although no token of its session came twice.",
        "无故被登出：这个会话没有任何令牌出现过两次，{token} 却被拒绝了。");
    exercise.atEndIfCalm(
        "works",
        """
        SELECT f.token FROM first_tokens f JOIN requests r
          ON r.token = f.token AND r.session_id = f.session_id
        GROUP BY f.token HAVING COUNT(CASE WHEN r.result <> %s THEN 1 END) = 0
        """
            .formatted(REFUSED),
        "Signed out for nothing: every request with {token} was refused, even the first.",
        "无故被登出：带着 {token} 的请求全都被拒绝了，连第一个也不例外。");
  }
}
