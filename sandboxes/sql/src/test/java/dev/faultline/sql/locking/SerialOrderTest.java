package dev.faultline.sql.locking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sql.H2IsolationLevel;
import dev.faultline.sql.SqlScript;
import dev.faultline.sql.SqlScriptPresets;
import dev.faultline.sql.SqlScriptResult;
import dev.faultline.sql.SqlScriptRunner;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// At *serializable*, transactions come out as if they had run one after the other.
class SerialOrderTest {

  private static final int SCRIPTS = 1_000;
  private static final List<String> TABLES = List.of("SELECT * FROM item", "SELECT * FROM stock");

  @ParameterizedTest
  @MethodSource("presets")
  void everyPresetHasASerialOrder(String preset) {
    assertThat(isSerial(preset(preset, H2IsolationLevel.SERIALIZABLE), SerialOrderTest::locking))
        .isTrue();
  }

  @Test
  @Tag("integration")
  void everyRandomScriptHasASerialOrder() {
    int deadlocks = 0;
    for (int seed = 0; seed < SCRIPTS; seed++) {
      SqlScript script = new RandomScript(seed).concurrent(H2IsolationLevel.SERIALIZABLE);

      assertThat(isSerial(script, SerialOrderTest::locking))
          .as("seed %d: %s", seed, script.steps())
          .isTrue();
      deadlocks +=
          LockingSqlEngine.of(script).snapshots().stream().anyMatch(each -> !each.cycle().isEmpty())
              ? 1
              : 0;
    }
    assertThat(deadlocks).as("scripts with an aborted transaction").isGreaterThan(SCRIPTS / 50);
  }

  /// Shows that the check can fail.
  @Test
  void weakerLevelsAreNotSerializable() {
    assertThat(
            isSerial(
                preset("lost-update", H2IsolationLevel.READ_COMMITTED), SerialOrderTest::locking))
        .isFalse();
    assertThat(
            isSerial(
                preset("predicate-skew", H2IsolationLevel.REPEATABLE_READ),
                SerialOrderTest::locking))
        .isFalse();
  }

  @Test
  void writeSkewInH2IsNotSerializable() {
    SqlScript script = preset("write-skew", H2IsolationLevel.SERIALIZABLE);

    assertThat(isSerial(script, SqlScriptRunner::of)).isFalse();
  }

  private static SqlScriptResult locking(SqlScript script) {
    return LockingSqlEngine.of(script).transcript();
  }

  private static boolean isSerial(SqlScript script, Function<SqlScript, SqlScriptResult> database) {
    return SerialOrder.exists(script, TABLES, database);
  }

  private static SqlScript preset(String name, H2IsolationLevel isolation) {
    return SqlScriptPresets.named(name, List.of(isolation)).orElseThrow();
  }

  private static List<String> presets() {
    return SqlScriptPresets.names();
  }
}
