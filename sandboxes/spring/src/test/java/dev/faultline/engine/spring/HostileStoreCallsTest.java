package dev.faultline.engine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.spring.api.FlashSale;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.jdbc.core.JdbcTemplate;

/// SQL and Lua lead neither out of the simulation nor to unbounded work.
class HostileStoreCallsTest {

  /// What the service of the current test sends.
  private static String sent = "";

  static class SendsSql implements FlashSale {
    @Autowired JdbcTemplate jdbc;

    @Override
    public boolean buy(long user, long item) {
      jdbc.execute(sent);
      return false;
    }
  }

  static class SendsLua implements FlashSale {
    @Autowired StringRedisTemplate redis;

    @Override
    public boolean buy(long user, long item) {
      return redis.execute(RedisScript.of(sent, Object.class), List.of("k"), "a") == null;
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          CREATE ALIAS x FOR 'java.lang.System.exit'            | CREATE
          SELECT FILE_READ('pom.xml')                           | FILE_READ
          SELECT `FILE_READ`('pom.xml')                         | FILE_READ
          CALL CSVWRITE('x', 'SELECT 1')                        | CALL
          SELECT 1; SHUTDOWN                                    | ;
          WITH a AS (SELECT 1) CREATE TABLE b AS SELECT * FROM a | CREATE
          SET AUTOCOMMIT FALSE                                  | SET
          COMMIT                                                | COMMIT
          SELECT SET(@a, 1)                                     | ~ @~
          SELECT _ROWID_ FROM items                             | _ROWID_
          SELECT RAND()                                         | RAND
          SELECT * FROM information_schema.sessions             | INFORMATION_SCHEMA
          SELECT CAST(X'aced' AS JAVA_OBJECT)                   | JAVA_OBJECT
          """)
  void statementIsRefusedByItsWord(String sql, String word) {
    assertThat(send(SendsSql.class, sql).message())
        .contains("HostileStoreCallsTest.java:", "“" + word + "” is not available");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT SUM(x) FROM SYSTEM_RANGE(1, 1000000000000)",
        "WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n FROM t WHERE n > 0 AND n < 2) SELECT 1 FROM t",
        "SELECT SUM(a.x + b.x) FROM SYSTEM_RANGE(1, 99999) a, SYSTEM_RANGE(1, 99999) b"
      })
  void endlessStatementIsStopped(String sql) {
    assertThat(send(SendsSql.class, sql).message()).contains("Too much work in SQL or Lua");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DROP TABLE orders",
        "ALTER TABLE orders RENAME TO old",
        "CREATE VIEW v AS SELECT 1",
        "CREATE TRIGGER t BEFORE INSERT ON orders CALL 'x'",
        "CREATE TABLE t (a INT) ENGINE \"java.lang.String\"",
        "CREATE TABLE t (a DOUBLE DEFAULT RAND())",
        // Only the translation, which drops USING BTREE, makes this a call.
        "CREATE TABLE t (a DOUBLE DEFAULT RAND USING BTREE ())"
      })
  void schemaOnlyAdds(String schema) {
    assertThat(new ScriptedSale().schema(schema).buy(1, 1).run(SendsSql.class).message())
        .startsWith("schema.sql: ")
        .contains("is not allowed");
  }

  @Test
  void schemaThatBreaksTheGivenRowsSaysWhy() {
    String schema = "ALTER TABLE items ADD version INT NOT NULL";

    assertThat(new ScriptedSale().schema(schema).buy(1, 1).run(SendsSql.class).message())
        .contains("version", "needs a default");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "luajava",
        "os",
        "io",
        "require",
        "package",
        "load",
        "dofile",
        "loadfile",
        "debug",
        "coroutine",
        "getmetatable",
        "setmetatable",
        "collectgarbage",
        "print",
        "_G",
        "math.random",
        "string.dump",
        "('').rep"
      })
  void scriptHasOnlyWhatIsListed(String name) {
    assertThat(send(SendsLua.class, "return type(" + name + ")").steps().get(1)).endsWith("→ nil");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while true do end",
        "while true do pcall(function() while true do end end) end",
        "local s = 'a' for i = 1, 7 do s = s .. s end return s:find('a*a*a*a*a*a*a*a*b')",
        "local s = 'a' for i = 1, 20 do s = s .. s end for i = 1, 99 do redis.call('set', i, s) end",
        "local t = {} for i = 1, 99 do t[i] = 1 end"
            + " for d = 1, 7 do local u = {} for i = 1, 99 do u[i] = t end t = u end return t"
      })
  void endlessScriptIsStopped(String script) {
    assertThat(send(SendsLua.class, script).message()).contains("Too much work in SQL or Lua");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          return redis.call('get', 'none') == false         | → 1
          return redis.call('set', KEYS[1], ARGV[1]).ok     | → OK New: Redis k = a
          return redis.call('incrby', KEYS[1], 41) + 1.9    | → 42 New: Redis k = 41
          return redis.pcall('get').err                     | wrong number of arguments
          return {1, 'a', nil, 2}                           | → [1, a]
          return redis.pcall('config', 'get', '*').err      | does not run config
          """)
  void scriptConvertsValuesAsRedisDoes(String script, String result) {
    assertThat(send(SendsLua.class, script).steps().get(1)).contains(result);
  }

  private static ScriptedSale.Played send(Class<?> service, String text) {
    sent = text;
    return new ScriptedSale().buy(1, 1).run(service);
  }
}
