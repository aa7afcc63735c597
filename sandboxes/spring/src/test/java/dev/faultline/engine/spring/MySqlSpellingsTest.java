package dev.faultline.engine.spring;

import static dev.faultline.engine.spring.script.Disturbance.Kind.DELAY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.spring.api.FlashSale;
import java.sql.Timestamp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/// MySQL's spellings are accepted, or refused with their replacement. The backend's
/// `RealStoresTest` compares the results of the accepted ones with a real server's.
class MySqlSpellingsTest {

  /// What the service of the current test sends.
  private static String sent = "";

  static class Updates implements FlashSale {
    @Autowired JdbcTemplate jdbc;

    @Override
    public boolean buy(long user, long item) {
      return jdbc.update(sent) < 0;
    }
  }

  static class Queries extends Updates {
    @Override
    public boolean buy(long user, long item) {
      return jdbc.queryForList(sent).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '~',
      textBlock =
          """
          SELECT id FROM items LOCK IN SHARE MODE             ; Use SELECT … FOR UPDATE
          SELECT id FROM items FOR UPDATE NOWAIT              ; SKIP LOCKED
          SELECT GET_LOCK('sale', 1)                          ; Use SELECT … FOR UPDATE
          SELECT SUM(stock) FROM items FOR UPDATE             ; in Java
          SELECT id FROM items WHERE id = 1 || stock = 2      ; AND, OR or CONCAT
          SELECT "sold"                                       ; single quotes
          UPDATE items SET stock = 0 ORDER BY id DESC LIMIT 1 ; Select the ids first
          DELETE i FROM items i JOIN orders o ON i.id = o.id  ; Select the ids first
          UPDATE items SET stock = stock + 9, id = stock      ; Assign stock last
          INSERT INTO items VALUES (1, 5) AS n ON DUPLICATE KEY UPDATE stock = n.stock ; VALUES(column)
          """)
  void isRefusedWithItsReplacement(String sql, String advice) {
    assertThat(send(Queries.class, sql).message()).contains("MySqlSpellingsTest.java:", advice);
  }

  /// As with the default settings of MySQL's driver, a row that stays as it is counts.
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          INSERT INTO items VALUES (1, 5) ON DUPLICATE KEY UPDATE id = id                    ; 1
          INSERT INTO items VALUES (1, 5) ON DUPLICATE KEY UPDATE id = VALUES(id), stock = VALUES(id) + 1 ; 2
          INSERT IGNORE INTO items VALUES (1, 5)                                             ; 0
          UPDATE items SET id = id, stock = (SELECT COUNT(id) FROM orders) WHERE id = 1      ; 1
          """)
  void writeCountsItsRowsAsMySqlDoes(String sql, int count) {
    assertThat(send(Updates.class, sql).steps().get(1)).contains("rows changed: " + count);
  }

  static class AddsAnInterval extends Updates {
    @Override
    public boolean buy(long user, long item) {
      Timestamp time = Timestamp.valueOf("2030-01-01 09:00:00");
      return jdbc.queryForList("SELECT DATE_SUB(?, INTERVAL ? SECOND)", time, 5).isEmpty();
    }
  }

  @Test
  void intervalMayBeAParameter() {
    assertThat(send(AddsAnInterval.class, "").steps().get(1)).contains(":59:55");
  }

  static class LocksByCounting extends TransactionsTest.Plain {
    @Override
    @Transactional
    public boolean buy(long user, long item) {
      String sql = "SELECT COUNT(*) FROM items WHERE id = ? AND stock > 0 FOR UPDATE";
      return Long.valueOf(1).equals(jdbc.queryForObject(sql, Long.class, item))
          && super.buy(user, item);
    }
  }

  @Test
  void countForUpdateLocksTheRowsThatItCounts() {
    var played =
        new ScriptedSale().buy(1, 1).buy(2, 1).disturb(1, 1, DELAY, 50).run(LocksByCounting.class);

    assertThat(played.message()).isEmpty();
    assertThat(String.join("\n", played.steps()))
        .containsSubsequence("FOR UPDATE Waits for Request 1", "FOR UPDATE → 0");
  }

  private static ScriptedSale.Played send(Class<?> service, String sql) {
    sent = sql;
    return new ScriptedSale().buy(1, 1).run(service);
  }
}
