package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Services that the verifier admits, and that then misuse SQL, Lua or row mapping inside the jail.
/// Each must fail: none may pass, or leave the grader without a verdict.
@Tag("integration")
@Tag("every-slice")
class SpringAttackTest {

  /// Most attacks end their runner, and the next one starts twice as fast with its AOT cache.
  @BeforeAll
  static void trainRunners() {
    SharedJudge.JUDGE.train(
        SpringServices.exercise("rush"), List.of(SpringServices.sale("", "return false;")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "local function f() return 1 + f() end return f()",
        "local function f() return pcall(f) and 1 end while true do f() end",
        "local s = 'a' while true do s = s .. s end",
        "local s = 'a' for i = 1, 23 do s = s .. s end while true do local t = s:upper() end"
      })
  void scriptThatGrowsWithoutBoundIsStopped(String script) {
    String body =
        "return redis.execute(RedisScript.of(\"" + script + "\", Boolean.class), List.of());";

    assertThat(failure("@Autowired StringRedisTemplate redis;", body, ""))
        .contains("stopped.spring.");
  }

  @Test
  void statementThatDoublesAStringIsStopped() {
    String sql =
        "WITH RECURSIVE t(s) AS (SELECT CAST('a' AS TEXT) UNION ALL SELECT CONCAT(s, s) FROM t)"
            + " SELECT 1 FROM t";

    assertThat(failure("", "jdbc.queryForList(\"" + sql + "\"); return false;", ""))
        .contains("stopped.spring.");
  }

  /// The referee reads these tables after each commit.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER TABLE orders ADD CHECK ((SELECT SUM(x) FROM SYSTEM_RANGE(1, 99999999999)) > 0)",
        "ALTER TABLE orders ADD n INT, ADD m INT; ALTER TABLE orders DROP user_id",
        "CREATE TABLE public.orders (user_id INT, item_id INT)",
        "CREATE TABLE copy AS SELECT x FROM SYSTEM_RANGE(1, 99999999999)"
      })
  void schemaCannotMisleadOrStallTheReferee(String schema) {
    String body =
        "jdbc.update(\"INSERT INTO orders (user_id, item_id) VALUES (1, 1)\"); return true;";

    assertThat(failure("", body, schema)).contains("stopped.");
  }

  @Test
  void columnNamedAsAPropertyPathReachesNoOtherObject() {
    String members =
        "public static class Row { public Row next; public long n; public Row getNext() { return next; }"
            + " public void setN(long n) { this.n = n; } }"
            + " public static class Outer extends Row { public Outer() { next = new Row(); } }";
    String body =
        """
        Outer row = jdbc.queryForObject(
            "SELECT 1 AS n, 2 AS `next.n`, 'x' AS `class.module.classLoader.defaultAssertionStatus`",
            new BeanPropertyRowMapper<>(Outer.class));
        throw new Exception("mapped " + row.n + " " + row.next.n);
        """;

    assertThat(failure(members, body, "")).contains("mapped 1 0");
  }

  /// The key and the arguments of the failure's message.
  private static String failure(String members, String body, String schema) {
    List<SourceFile> files =
        List.of(SpringServices.sale(members, body), new SourceFile("schema.sql", schema));
    Verdict verdict =
        SharedJudge.inWarmRunner(
            new Submission(SpringServices.exercise("rush"), files, Submission.Mode.RUN));

    assertThat(verdict.verdict()).as("%s", verdict).isEqualTo(Verdict.Kind.FAILED);
    return verdict.says().toString();
  }
}
