package dev.faultline.custom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Engines;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.View;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// What a server shows of a custom exercise without its code.
class CustomEngineTest {
  @Test
  void runOfAnUnknownExerciseIsLabelledFromItsRecords() {
    String content =
        "Request(number=2, operation=Write(token=1, value=100, owner=n0, note=\"{0}\"))";
    Trace trace =
        new Trace(
            Trace.FORMAT,
            "custom-removed",
            1,
            CustomEngine.ROLE,
            "lossy",
            List.of("store", "client1"),
            List.of(
                new TraceEvent(0, TraceEvent.Kind.SEND, 1, 0, -1, "Request", content),
                new TraceEvent(1, TraceEvent.Kind.EXECUTE, 0, -1, -1, "", "fence: 1"),
                new TraceEvent(2, TraceEvent.Kind.CRASH, 0, -1, -1, "", "")),
            0);

    View view = Engines.named(trace.engine()).view(trace);

    assertThat(view.rows().getFirst().label()).isEqualTo("Write 1, 100 store {0}");
    assertThat(view.cells())
        .containsExactly(
            new View.Cell(1, 0, "cell.fence", "1"), new View.Cell(2, 0, "cell.fence", "–"));
  }

  @Test
  void authorsTextsAreNotPatternsAndCannotReplaceOurs() {
    CustomEngines.register(
        new CustomEngine(
            "custom-texts",
            1,
            SpecDescription.EMPTY,
            _ -> Map.of("property.x", "it's {", "event.SYNC", "replaced")));
    SentenceRenderer messages = SentenceRenderer.of("custom-texts", Locale.ENGLISH);

    assertThat(messages.render(Sentence.of("property.x"))).isEqualTo("it's {");
    assertThat(messages.text("family.no-faults")).isEqualTo("No faults");
    assertThat(messages.text("event.SYNC")).doesNotContain("replaced");
  }
}
