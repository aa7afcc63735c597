package dev.faultline.learning.failingrun;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.spring.step.Step;
import dev.faultline.engine.spring.step.StepCodec;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepTableTest {

  private static final long SECOND = 1_000_000;

  private final List<TraceEvent> events = new ArrayList<>();

  @Test
  void stepsStandInTheirRequestsColumnsWithTheLearnersTextUnchanged() {
    query(0, 0, "SELECT req1 FROM items WHERE name < '{0}'");
    query(1, 50, "SELECT 2");

    StepTable table = table(Locale.CHINESE);

    assertThat(table.columns()).containsExactly("请求 1", "请求 2");
    assertThat(table.rows()).map(StepTable.Row::column).containsExactly(0, 1);
    assertThat(table.rows().getFirst().line()).isEqualTo(9);
    assertThat(table.rows().getFirst().parts())
        .containsExactly(new StepTable.Part("code", "SELECT req1 FROM items WHERE name < '{0}'"));
  }

  @Test
  void waitNamesTheOtherRequestAsItsColumnDoes() {
    add(1, 0, TraceEvent.Kind.EXECUTE, Step.Kind.RESULT, Sentence.of("step.waits", "req1"));

    assertThat(table(Locale.ENGLISH).rows().getFirst().parts())
        .containsExactly(new StepTable.Part("result", "Waits for Request 1."));
  }

  @Test
  void onlyAStepAfterAPauseShowsItsTime() {
    query(0, 0, "SELECT 1");
    query(0, 12_500_000, "SELECT 2");
    query(0, 12_501_000, "SELECT 3");

    assertThat(table(Locale.ENGLISH).rows())
        .map(StepTable.Row::seconds)
        .containsExactly("", "12.5", "");
  }

  @Test
  void attemptsThatRepeatAreFoldedExceptTheFirstAndTheLast() {
    for (int attempt = 0; attempt < 5; attempt++) {
      arrive(attempt * SECOND);
      query(0, attempt * SECOND, "SELECT 1");
    }

    assertThat(table(Locale.ENGLISH).rows())
        .map(StepTable.Row::repeats)
        .containsExactly(0, 0, 3, 0, 0);
  }

  @Test
  void attemptsThatDifferOrHaveAFaultAreShown() {
    for (int attempt = 0; attempt < 3; attempt++) {
      arrive(0);
      query(0, 0, "SELECT " + attempt);
    }
    for (int attempt = 0; attempt < 3; attempt++) {
      arrive(0);
      add(0, 0, TraceEvent.Kind.EXECUTE, Step.Kind.FAULT, Sentence.of("fault.sql.fail"));
    }

    assertThat(table(Locale.ENGLISH).rows())
        .hasSameSizeAs(events)
        .allMatch(it -> it.repeats() == 0);
  }

  @Test
  void longRunKeepsItsStartAndItsEnd() {
    for (int i = 1; i <= 500; i++) {
      query(0, 0, "SELECT " + i);
    }

    List<StepTable.Row> rows = table(Locale.ENGLISH).rows();

    assertThat(rows).hasSize(StepTable.MAX_ROWS);
    assertThat(rows.getFirst().parts().getFirst().text()).isEqualTo("SELECT 1");
    assertThat(rows.getLast().parts().getFirst().text()).isEqualTo("SELECT 500");
    assertThat(rows).map(StepTable.Row::omittedBefore).containsOnlyOnce(500 - StepTable.MAX_ROWS);
  }

  @Test
  void mainRowsOfALongRunAreItsFaultItsRaceAndItsEnd() {
    add(0, 0, TraceEvent.Kind.EXECUTE, Step.Kind.FAULT, Sentence.of("fault.sql.fail"));
    for (int i = 1; i < 80; i++) {
      query(i == 20 ? 1 : 0, 0, "SELECT " + i + " WHERE id = " + (i == 20 ? 5 : i));
    }

    assertThat(table(Locale.ENGLISH).mainRows()).contains(0, 5, 20, 79).hasSizeLessThan(25);
  }

  @ParameterizedTest
  @CsvSource({
    "SELECT used FROM tokens WHERE token = 'a', UPDATE tokens SET used = TRUE WHERE id = 7",
    "GET price:1, SET price:1 20"
  })
  void mainRowsKeepAStaleReadAndTheChangeThatOvertookIt(String read, String write) {
    query(0, 0, "SELECT revoked FROM sessions WHERE id = 0");
    query(0, 0, read);
    change(1, write);
    fillTheScreen();

    assertThat(table(Locale.ENGLISH).mainRows()).contains(1, 2).doesNotContain(0);
  }

  @Test
  void mainRowsKeepTheUncommittedChangeThatAReadMisses() {
    change(1, "UPDATE tokens SET used = TRUE WHERE id = 6");
    query(1, 0, "COMMIT");
    change(1, "UPDATE tokens SET used = TRUE WHERE id = 7");
    query(0, 0, "SELECT used FROM tokens WHERE token = 'a'");
    query(1, 0, "COMMIT");
    fillTheScreen();

    assertThat(table(Locale.ENGLISH).mainRows()).contains(2, 3).doesNotContain(0);
  }

  @Test
  void delayIsAMainRowButIsNotCalledAFault() {
    add(0, 0, TraceEvent.Kind.EXECUTE, Step.Kind.FAULT, Sentence.of("fault.delay", 28));
    for (int i = 1; i < 80; i++) {
      query(0, 0, "SELECT " + i);
    }

    StepTable table = table(Locale.ENGLISH);

    assertThat(table.rows().getFirst().parts())
        .containsExactly(new StepTable.Part("delay", "Stands still for 28 ms."));
    assertThat(table.mainRows()).contains(0);
  }

  private void change(int request, String call) {
    addStep(
        request,
        0,
        TraceEvent.Kind.EXECUTE,
        new Step.Part(Step.Kind.CODE, Sentence.of("step.code", call)),
        new Step.Part(Step.Kind.CHANGE, Sentence.of("change.changed", "it", "old", "new")));
  }

  private void fillTheScreen() {
    for (int i = 0; i < 40; i++) {
      query(i % 2, 0, "SELECT revoked FROM sessions WHERE id = " + (1 + i / 2));
    }
  }

  private void arrive(long micros) {
    add(0, micros, TraceEvent.Kind.CLIENT, Step.Kind.ACTION, Sentence.of("sale.buys", 1, 1));
  }

  private void query(int request, long micros, String sql) {
    add(request, micros, TraceEvent.Kind.EXECUTE, Step.Kind.CODE, Sentence.of("step.code", sql));
  }

  private void add(int request, long micros, TraceEvent.Kind event, Step.Kind kind, Sentence text) {
    addStep(request, micros, event, new Step.Part(kind, text));
  }

  private void addStep(int request, long micros, TraceEvent.Kind event, Step.Part... parts) {
    Step step = new Step(1, "MySale.java", 9, List.of(parts));
    events.add(new TraceEvent(micros, event, request, -1, -1, "", StepCodec.write(step)));
  }

  private StepTable table(Locale locale) {
    Trace trace =
        new Trace(Trace.FORMAT, "spring", 1, "sale", "rush", List.of("req1", "req2"), events, 0);
    return StepTable.of(trace, locale).orElseThrow();
  }
}
