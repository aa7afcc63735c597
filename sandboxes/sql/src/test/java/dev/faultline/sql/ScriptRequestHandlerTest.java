package dev.faultline.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What the process of one script answers, and what it can be asked to begin with.
class ScriptRequestHandlerTest {

  @Test
  void everyKindOfOutcomeComesThroughTheWire() {
    SqlScript script =
        Told.script(
            Isolation.REPEATABLE_READ,
            "CREATE TABLE t(id INT PRIMARY KEY, v INT); INSERT INTO t VALUES (1, 1)",
            "A: BEGIN",
            "A: UPDATE t SET v = 2",
            "B: UPDATE t SET v = 3",
            "B: SELECT 1",
            "A: SELECT FILE_READ('x')",
            "A: SELECT x FROM t",
            "A: SELECT * FROM SYSTEM_RANGE(1, 60)");

    Transcript transcript =
        ScriptCodec.transcript(new ScriptRequestHandler().apply(ScriptCodec.bytes(script)));

    assertThat(transcript).isEqualTo(ScriptRun.of(script));
  }

  @Test
  void bytesThatAreCutOffAreNoTranscript() {
    byte[] whole = new ScriptRequestHandler().apply(ScriptCodec.bytes(preset("deadlock")));

    for (int length = 0; length < whole.length; length++) {
      byte[] cut = Arrays.copyOf(whole, length);
      assertThatIllegalArgumentException().isThrownBy(() -> ScriptCodec.transcript(cut));
    }
    byte[] longer = Arrays.copyOf(whole, whole.length + 1);
    assertThatIllegalArgumentException().isThrownBy(() -> ScriptCodec.transcript(longer));
  }

  static List<String> presets() {
    return Presets.names();
  }

  @ParameterizedTest
  @MethodSource("presets")
  void presetComesToItsEndAtEachLevel(String name) {
    for (Isolation level : Isolation.values()) {
      SqlScript script = Presets.named(name, List.of(level)).orElseThrow();

      assertThat(ScriptRun.of(script).ending())
          .isEqualTo(new Transcript.Ending.Complete(List.of()));
    }
  }

  @Test
  void levelsGoToSessionsInTheirOrder() {
    List<Isolation> levels = List.of(Isolation.SNAPSHOT, Isolation.READ_COMMITTED);

    assertThat(Presets.named("vanishing-transaction", levels).orElseThrow().sessions())
        .extracting(SqlScript.Session::isolation)
        .containsExactly(Isolation.SNAPSHOT, Isolation.READ_COMMITTED, Isolation.READ_COMMITTED);
  }

  @Test
  void presetIsKnownWhenStepsFollowIt() {
    SqlScript deadlock = preset("deadlock");
    List<SqlScript.Step> steps = new ArrayList<>(deadlock.steps());
    steps.add(new SqlScript.Step("A", "TABLE item"));

    assertThat(Presets.nameOf(new SqlScript(deadlock.setup(), deadlock.sessions(), steps)))
        .contains("deadlock");
    assertThat(Presets.nameOf(new SqlScript("", deadlock.sessions(), steps))).isEmpty();
    assertThat(Presets.nameOf(preset("empty"))).contains("empty");
  }

  private static SqlScript preset(String name) {
    return Presets.named(name, List.of(Isolation.READ_COMMITTED)).orElseThrow();
  }
}
