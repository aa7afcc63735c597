package dev.faultline.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent.Kind;
import dev.faultline.sim.trace.TraceEventGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Element;

/// Invariants of every diagram, checked on [Runs#real].
@Tag("integration")
class SequenceDiagramTest {

  @ParameterizedTest
  @MethodSource("dev.faultline.diagram.Runs#real")
  void contentInvariantsHold(Trace run) {
    outputIsWellFormedWithUniqueIds(run);
    eachCopyOfAMessageIsDrawnOnce(run);
    transcriptListsEachEventOnceInOrder(run);
    if (Runs.hasRoomForAFailure(run)) {
      foldingKeepsCrashesDecisionsAndViolation(run);
    }
  }

  @ParameterizedTest
  @MethodSource("dev.faultline.diagram.Runs#real")
  void layoutInvariantsHold(Trace run) {
    nothingLiesOutsideOfThePicture(run);
    phoneLayoutHasSameContentAndLargerText(run);
  }

  private static void outputIsWellFormedWithUniqueIds(Trace run) {
    SequenceDiagram.Rendered rendered = draw(run, run.events().size() / 2, false, Locale.CHINESE);

    Drawing all =
        Drawing.read(rendered.headsHtml() + rendered.pictureHtml() + rendered.transcriptHtml());
    Drawing both = Drawing.read(rendered.pictureHtml() + rendered.phoneHtml());

    assertThat(both.values("id")).doesNotHaveDuplicates();
    assertThat(all.values("id")).doesNotHaveDuplicates().allMatch(id -> id.startsWith("d-"));
    assertThat(all.values("style")).isEmpty();
    assertThat(all.values("href")).allMatch(href -> href.matches("\\?at=\\d+#d-now"));
    assertThat(all.ofClass("row").stream().filter(row -> !row.getAttribute("id").isEmpty()))
        .hasSize(1);
  }

  private static void nothingLiesOutsideOfThePicture(Trace run) {
    for (boolean whole : List.of(true, false)) {
      SequenceDiagram.Rendered rendered = draw(run, run.events().size() / 2, whole, Locale.ENGLISH);

      assertThat(Drawing.read(rendered.pictureHtml()).outside()).isEmpty();
      assertThat(Drawing.read(rendered.headsHtml()).outside()).isEmpty();
    }
  }

  private static void phoneLayoutHasSameContentAndLargerText(Trace run) {
    SequenceDiagram.Rendered rendered = draw(run, SequenceDiagram.NONE, true, Locale.CHINESE);
    Drawing wide = Drawing.read(rendered.pictureHtml());

    Drawing phone =
        Drawing.read(rendered.phoneHtml().substring(rendered.phoneHtml().indexOf("<svg", 1)));

    assertThat(phone.outside()).isEmpty();
    assertThat(width(phone)).isLessThan(width(wide) * 0.85);
    for (String css : List.of("marks", "msg", "wait", "diamond")) {
      assertThat(phone.ofClass(css)).hasSameSizeAs(wide.ofClass(css));
    }
  }

  private static void eachCopyOfAMessageIsDrawnOnce(Trace run) {
    Drawing picture =
        Drawing.read(draw(run, SequenceDiagram.NONE, true, Locale.ENGLISH).pictureHtml());

    long copies = count(run, Kind.SEND) + count(run, Kind.DUPLICATE);
    assertThat(picture.ofClass("msg")).hasSize((int) copies);
    assertThat(withoutEnd(picture, "delivered")).isZero();
    assertThat(messages(picture, "delivered")).hasSize((int) count(run, Kind.DELIVER));
    assertThat(messages(picture, "lost")).hasSize((int) count(run, Kind.LOSE));
    assertThat(picture.ofClass("cross")).hasSize((int) count(run, Kind.LOSE));
  }

  private static void transcriptListsEachEventOnceInOrder(Trace run) {
    Drawing transcript =
        Drawing.read(draw(run, SequenceDiagram.NONE, false, Locale.ENGLISH).transcriptHtml());

    List<Integer> events = new ArrayList<>();
    for (Element element : transcript.all()) {
      if (element.getTagName().equals("span") && element.hasAttribute("data-event")) {
        events.add(Integer.valueOf(element.getAttribute("data-event")));
      }
    }
    assertThat(events).isEqualTo(IntStream.range(0, run.events().size()).boxed().toList());
    assertThat(transcript.ofClass("moment")).hasSize(TraceEventGroups.of(run).size());
  }

  private static void foldingKeepsCrashesDecisionsAndViolation(Trace run) {
    int violationAt = run.events().size() - 1;
    Drawing picture =
        Drawing.read(
            draw(run, SequenceDiagram.NONE, false, Locale.ENGLISH, violationAt).pictureHtml());

    assertThat(picture.ofClass("tear")).hasSize((int) count(run, Kind.CRASH));
    assertThat(picture.ofClass("broken")).hasSizeGreaterThanOrEqualTo(1);
    long marked =
        TraceEventGroups.of(run).all().stream()
            .filter(moment ->
                run.events().subList(moment.first(), moment.last() + 1).stream()
                    .anyMatch(event -> isMarked(event.kind())))
            .count();
    assertThat(picture.ofClass("diamond")).hasSize((int) marked);
  }

  @Test
  void labelsAreOnTopAndSyncsHaveIcons() {
    Trace run = Runs.of("consensus", "acceptor", "calm", 1);

    String picture = draw(run, SequenceDiagram.NONE, true, Locale.ENGLISH).pictureHtml();

    assertThat(picture.indexOf("class=\"word ")).isGreaterThan(picture.lastIndexOf("class=\"msg "));
    assertThat(picture).contains("<g class=\"synced\">").doesNotContain("<circle class=\"synced\"");
  }

  @Test
  void changeAtAnotherNodeNamesIt() {
    SequenceDiagram.Rendered rendered =
        draw(
            Runs.of("commit", "coordinator", "calm", 1),
            SequenceDiagram.NONE,
            true,
            Locale.ENGLISH);

    assertThat(rendered.pictureHtml()).contains(">Bank 1 locks<").contains(">in doubt<");
    assertThat(rendered.transcriptHtml()).contains(">Bank 1 locks<").contains(">in doubt<");
  }

  @Test
  void eventsAfterCursorAreDimmed() {
    Trace run = Runs.of("consensus", "acceptor", "calm", 1);
    TraceEventGroups.Moment cursor = TraceEventGroups.of(run).all().get(9);

    Drawing picture = Drawing.read(draw(run, cursor.first(), false, Locale.ENGLISH).pictureHtml());

    for (Element marks : picture.ofClass("marks")) {
      boolean after = Integer.parseInt(marks.getAttribute("data-moment")) > 9;
      assertThat(marks.getAttribute("class").contains("after")).isEqualTo(after);
    }
    assertThat(picture.ofClass("after")).isNotEmpty();
  }

  @Test
  void violationHasRingAndLocalizedLabel() {
    Trace run = Runs.of("consensus", "acceptor", "calm", 1);
    int deliver =
        IntStream.range(20, run.events().size())
            .filter(i -> run.events().get(i).kind() == Kind.DELIVER)
            .findFirst()
            .orElseThrow();

    String english = draw(run, SequenceDiagram.NONE, false, Locale.ENGLISH, deliver).pictureHtml();
    String chinese = draw(run, SequenceDiagram.NONE, false, Locale.CHINESE, deliver).pictureHtml();

    assertThat(Drawing.read(english).ofClass("ring")).hasSize(1);
    assertThat(english).contains("Rule violated here");
    assertThat(chinese).contains("在此违反规则");
  }

  @Test
  void navigationReachesEndsAndNotableEvents() {
    Trace run = Runs.of("consensus", "acceptor", "crash", 3);
    TraceEventGroups moments = TraceEventGroups.of(run);

    DiagramSteps first = draw(run, 0, false, Locale.ENGLISH).steps();
    DiagramSteps last = draw(run, Integer.MAX_VALUE, false, Locale.ENGLISH).steps();

    assertThat(first.previous()).isEqualTo(first.at()).isEqualTo(moments.all().getFirst().last());
    assertThat(first.next()).isEqualTo(moments.all().get(1).last());
    assertThat(first.nextNotable()).isGreaterThan(first.at());
    assertThat(last.at()).isEqualTo(last.next()).isEqualTo(run.events().size() - 1);
    assertThat(last.total()).isEqualTo(moments.size());
  }

  @Test
  void runWithoutEventsIsEmpty() {
    SequenceDiagram.Rendered rendered =
        draw(Runs.synthetic(List.of("n0"), List.of()), 3, false, Locale.ENGLISH);

    assertThat(rendered.pictureHtml()).isEmpty();
    assertThat(rendered.steps().total()).isZero();
  }

  private static double width(Drawing picture) {
    return Double.parseDouble(picture.values("viewBox").getFirst().split(" ", -1)[2]);
  }

  private static boolean isMarked(Kind kind) {
    return kind == Kind.DECIDE || kind == Kind.EXECUTE || kind == Kind.COMPLETE;
  }

  private static List<Element> messages(Drawing picture, String css) {
    return new Drawing(picture.ofClass("msg")).ofClass(css);
  }

  private static long withoutEnd(Drawing picture, String css) {
    return messages(picture, css).stream()
        .filter(message -> message.getAttribute("data-to").equals("-1"))
        .count();
  }

  private static long count(Trace run, Kind kind) {
    return run.events().stream().filter(event -> event.kind() == kind).count();
  }

  private static SequenceDiagram.Rendered draw(
      Trace run, int cursor, boolean whole, Locale locale) {
    return draw(run, cursor, whole, locale, SequenceDiagram.NONE);
  }

  private static SequenceDiagram.Rendered draw(
      Trace run, int cursor, boolean whole, Locale locale, int violationAt) {
    return SequenceDiagram.of(run, violationAt, locale)
        .draw(new SequenceDiagram.Options("d", cursor, whole, "?at="));
  }
}
