package dev.faultline.learning.failingrun;

import dev.faultline.engine.spring.SpringSubmission;
import dev.faultline.engine.spring.step.Step;
import dev.faultline.engine.spring.step.StepCodec;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// The view model of a Spring service's run: a column for each request, and a row for each step.
/// All its texts are plain text.
///
/// @param columns the names of the requests and scheduled jobs, in the order of their first steps
/// @param namesFiles whether the steps come from several source files
/// @param offers the calls that wait for a reader's move; empty unless the run is paused
public record StepTable(
    List<String> columns, List<Row> rows, boolean namesFiles, List<Offer> offers) {

  /// A longer run keeps its first [#FIRST_ROWS] rows and its last ones.
  static final int MAX_ROWS = 200;

  private static final int FIRST_ROWS = 40;

  /// A step that comes at least this long after the one before it shows its time.
  private static final long PAUSE_MICROS = 100_000;

  public StepTable {
    columns = List.copyOf(columns);
    rows = List.copyOf(rows);
    offers = List.copyOf(offers);
  }

  /// One step, or several that are folded.
  ///
  /// @param column the index of its request
  /// @param seconds the time since the run began; empty unless a pause precedes it
  /// @param instance from 1; 0 unless its request has just come to that instance
  /// @param line in the learner's `file`; 0 if Spring or the client made the step
  /// @param repeats the number of repeated attempts that the row stands for; 0 for a step
  /// @param omittedBefore the number of rows that are left out above it
  public record Row(
      int column,
      String seconds,
      int instance,
      String file,
      int line,
      List<Part> parts,
      int repeats,
      int omittedBefore) {

    public Row {
      parts = List.copyOf(parts);
    }
  }

  /// One sentence of a step.
  ///
  /// @param kind a [Step.Kind] in lower case, or `delay`: a slow call needs no fault
  public record Part(String kind, String text) {}

  /// A call that has not happened yet.
  ///
  /// @param proceed lets it happen
  public record Offer(Row call, Choice proceed, List<Choice> faults) {}

  /// What a reader can do with a call.
  ///
  /// @param move the text that a panel's link holds
  public record Choice(String label, String move) {}

  /// The table of `trace`; empty if its engine's runs are drawn as sequence diagrams.
  public static Optional<StepTable> of(Trace trace, Locale locale) {
    if (!SpringSubmission.isEngine(trace.engine())) {
      return Optional.empty();
    }
    SentenceRenderer messages = SentenceRenderer.of(trace.engine(), locale);
    SentenceRenderer withNames = messages.forRole(trace.role());
    List<RepeatedAttempts.Entry> entries =
        RepeatedAttempts.fold(
            trace.events().stream().filter(it -> !StepCodec.read(it).isOffer()).toList());
    int omitted = Math.max(0, entries.size() - MAX_ROWS);
    List<Row> rows = new ArrayList<>();
    Map<Integer, Integer> instances = new HashMap<>();
    long previousMicros = 0;
    for (int i = 0; i < entries.size() - omitted; i++) {
      RepeatedAttempts.Entry entry = entries.get(i < FIRST_ROWS ? i : i + omitted);
      TraceEvent event = entry.event();
      Step step = entry.repeats() == 0 ? StepCodec.read(event) : new Step(0, "", 0, List.of());
      boolean staysOnInstance =
          step.instance() == 0
              || Objects.equals(instances.put(event.node(), step.instance()), step.instance());
      rows.add(
          new Row(
              event.node(),
              i == 0 || event.timeMicros() - previousMicros < PAUSE_MICROS ? "" : seconds(event),
              staysOnInstance ? 0 : step.instance(),
              step.file(),
              step.line(),
              step.parts().stream().map(it -> part(it, messages, withNames)).toList(),
              entry.repeats(),
              i == FIRST_ROWS ? omitted : 0));
      previousMicros = event.timeMicros();
    }
    long files = rows.stream().filter(it -> it.line() > 0).map(Row::file).distinct().count();
    List<Offer> offers =
        trace.events().stream()
            .filter(it -> StepCodec.read(it).isOffer())
            .map(it -> offer(it, messages, withNames))
            .toList();
    return Optional.of(
        new StepTable(
            trace.nodes().stream().map(withNames::nodeName).toList(), rows, files > 1, offers));
  }

  /// The indices of the rows that a verdict shows until the full trace is opened.
  public Set<Integer> mainRows() {
    return MainSteps.of(rows);
  }

  private static Offer offer(
      TraceEvent event, SentenceRenderer messages, SentenceRenderer withNames) {
    Step step = StepCodec.read(event);
    List<Part> parts = new ArrayList<>();
    List<Choice> choices = new ArrayList<>();
    for (Step.Part part : step.parts()) {
      if (part.kind() == Step.Kind.CHOICE) {
        choices.add(
            new Choice(messages.render(part.text()), String.join(" ", part.text().arguments())));
      } else {
        parts.add(part(part, messages, withNames));
      }
    }
    Row call = new Row(event.node(), "", step.instance(), step.file(), step.line(), parts, 0, 0);
    return new Offer(call, choices.getFirst(), choices.subList(1, choices.size()));
  }

  /// Statements and data are the learner's, so a word such as `req1` in them names no request.
  private static Part part(Step.Part part, SentenceRenderer messages, SentenceRenderer withNames) {
    SentenceRenderer renderer =
        switch (part.kind()) {
          case CODE, CHANGE -> messages;
          case RESULT -> part.text().key().equals("step.waits") ? withNames : messages;
          case ACTION, FAULT, NOTE, CHOICE -> withNames;
        };
    boolean isDelay = part.text().key().equals("fault.delay");
    return new Part(
        isDelay ? "delay" : part.kind().name().toLowerCase(Locale.ROOT),
        renderer.render(part.text()));
  }

  private static String seconds(TraceEvent event) {
    return BigDecimal.valueOf(event.timeMicros(), 6)
        .setScale(1, RoundingMode.HALF_UP)
        .toPlainString();
  }
}
