package dev.faultline.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

/// Tests the nodes' logs in the lane headers and below a figure.
class NodeStateBoardPainterTest {

  private static final String FIRST = "1:x=1";
  private static final String TERM_2 = FIRST + "2:x=2";
  private static final String TERM_3 = FIRST + "3:x=3";

  @Test
  void showsLogsAtCursor() {
    Trace run = figureEight(600);

    assertThat(logs(headers(run, lastAt(run, 36))))
        .containsExactly(TERM_2, TERM_2, TERM_2, FIRST, TERM_3);
    assertThat(logs(headers(run, lastAt(run, 49))))
        .containsExactly(TERM_2, TERM_3, TERM_3, TERM_3, TERM_3);
  }

  @Test
  void figureShowsFinalLogs() {
    Trace run = figureEight(lastAt(figureEight(600), 36) + 1);

    SequenceDiagram.Rendered rendered =
        SequenceDiagram.of(run, SequenceDiagram.NONE, Locale.ENGLISH).drawFigure("f", 270);

    assertThat(Drawing.read(rendered.headsHtml()).ofClass("piece")).isEmpty();
    Drawing picture = Drawing.read(rendered.pictureHtml());
    assertThat(logs(picture)).containsExactly(TERM_2, TERM_2, TERM_2, FIRST, TERM_3);
    assertThat(picture.ofClass("loose")).hasSize(4);
  }

  @Test
  void longLogsFitHeadersAndAreBounded() {
    Trace run = Runs.of("consensus", "replica", "long-log", 1);

    Drawing headers = headers(run, run.events().size() / 2);

    assertThat(headers.outside()).isEmpty();
    assertThat(headers.ofClass("piece")).hasSizeBetween(100, 1_500);
  }

  @Test
  void piecesOfATallyAreNamed() {
    Trace run = preset("commit", "saga-shop", 600);

    Drawing paid = headers(run, lastAt(run, 2));

    assertThat(logs(paid)).containsExactly("buyer 70in transit 30merchant 0", "stock 3shipped 0");
    assertThat(paid.outside()).isEmpty();
    assertThat(paid.ofClass("node")).extracting(Element::getTextContent).contains("Merchant");
  }

  private static Trace figureEight(int events) {
    return preset("consensus", "raft-figure-8", events);
  }

  private static Trace preset(String engineName, String name, int events) {
    Engine engine = Engines.named(engineName);
    Preset preset = engine.preset(name).orElseThrow();
    RunOptions options = new RunOptions(Long.MAX_VALUE, true, events);
    return Objects.requireNonNull(
        engine.run(preset.toRunSpec(List.of()), engine.plain(preset.role()), options).trace());
  }

  private static int lastAt(Trace run, long millis) {
    List<TraceEvent> events = run.events();
    return (int) events.stream().filter(event -> event.timeMicros() <= millis * 1_000).count() - 1;
  }

  private static Drawing headers(Trace run, int cursor) {
    SequenceDiagram diagram = SequenceDiagram.of(run, SequenceDiagram.NONE, Locale.ENGLISH);
    return Drawing.read(
        diagram.draw(new SequenceDiagram.Options("d", cursor, false, "")).headsHtml());
  }

  private static List<String> logs(Drawing drawing) {
    return drawing.ofClass("strip").stream()
        .filter(strip -> strip.getAttribute("class").endsWith(" now"))
        .map(Element::getTextContent)
        .toList();
  }
}
