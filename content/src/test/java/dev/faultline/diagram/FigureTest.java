package dev.faultline.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.trace.CompletedRun;
import dev.faultline.content.trace.FigureRunInputs;
import dev.faultline.sim.ManualAction;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A run drawn as a figure in a text.
class FigureTest {

  @Test
  void drawsOnlyTheRangeWithoutNavigation() {
    SequenceDiagram.Rendered rendered = figure("late-reply", 2, 10);

    assertThat(rendered.transcriptHtml().split("<li ", -1)).hasSize(1 + 3);
    assertThat(rendered.transcriptHtml())
        .contains(
            "a customer orders at Phone 1",
            "Coffee machine makes latte #1",
            "timer for request 1 expires")
        .doesNotContain("Coffee machine starts", "completes", "href", "aria-current", "left-out");
    assertThat(rendered.pictureHtml())
        .contains("3 moments")
        .doesNotContain("after", "now", "flying");
    assertThat(rendered.lanes()).containsExactly("Coffee machine", "Phone 1");
  }

  @Test
  void labelsMessagesInFlightAtTheEnd() {
    String picture = figure("late-reply", 2, 10).pictureHtml();

    assertThat(picture.split("class=\"msg held\"", -1)).hasSize(1 + 2);
    assertThat(picture).contains("Reply 1 latte #1</text>");
  }

  @Test
  void headersShowNamesButNoFinalState() {
    assertThat(figure("reply-lost", 2, 15).headsHtml())
        .contains(">Coffee machine<", ">server<", ">Phone 1<")
        .doesNotContain("state", "cups", "lamp");
  }

  @Test
  void omitsUninvolvedNodes() {
    FigureRunInputs inputs =
        new FigureRunInputs(
            "consensus",
            "calm",
            Optional.empty(),
            List.of(new ManualAction.Crash(4, 1, ManualAction.CrashTiming.NOW)));
    SequenceDiagram.Rendered rendered = draw(inputs.runDefault(), 6, 36);

    assertThat(rendered.lanes())
        .containsExactly("Proposer 0", "Acceptor 2", "Acceptor 3", "Acceptor 4");
    assertThat(rendered.headsHtml()).doesNotContain(">Proposer 1<");
    assertThat(rendered.pictureHtml()).contains("4 nodes side by side");
    assertThat(draw(inputs.runDefault(), 5, 36).lanes()).contains("Proposer 1");
  }

  @Test
  void showsIndicatorWhereItTurnsOn() {
    FigureRunInputs inputs =
        new FigureRunInputs("consensus", "lost-promise", Optional.empty(), List.of());

    String picture = draw(inputs.runDefault(), 25, 62).pictureHtml();

    assertThat(picture).contains("Chosen: 2.0 apple</text>", "<circle class=\"lit\"");
  }

  private static SequenceDiagram.Rendered figure(String preset, int from, int until) {
    return draw(
        new FigureRunInputs("remote", preset, Optional.empty(), List.of()).runDefault(),
        from,
        until);
  }

  private static SequenceDiagram.Rendered draw(CompletedRun run, int from, int until) {
    return SequenceDiagram.of(run.traceUntil(until), SequenceDiagram.NONE, Locale.ENGLISH)
        .drawFigure("f", from);
  }
}
