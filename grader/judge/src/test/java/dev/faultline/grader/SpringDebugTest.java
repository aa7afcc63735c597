package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.spring.script.Disturbance;
import dev.faultline.engine.spring.script.Request;
import dev.faultline.engine.spring.script.Script;
import dev.faultline.runner.DebugRequest;
import dev.faultline.runner.SingleRunRequest;
import dev.faultline.runner.debug.RecordedCall;
import dev.faultline.runner.savedtest.SavedRun;
import dev.faultline.sim.RecordedRandomDraws;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.replay.ReplayableRun;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The debugger and saved tests for a Spring service, in a real runner.
@Tag("integration")
class SpringDebugTest {

  private static final UUID LEARNER = new UUID(2, 49);

  private static final Submission RACY =
      submission(
          """
          int stock = jdbc.queryForObject("SELECT stock FROM items WHERE id = ?", Integer.class, item);
          System.out.println(user + " saw " + stock);
          calls++;
          jdbc.update("UPDATE items SET stock = ? WHERE id = ?", stock - 1, item);
          jdbc.update("INSERT INTO orders (user_id, item_id) VALUES (?, ?)", user, item);
          return true;
          """);

  /// Request 1 is overtaken between its read and its write.
  private static final ReplayableRun RACE =
      replay(new Disturbance(1, 1, Disturbance.Kind.DELAY, 50));

  @AfterAll
  static void stopRunners() {
    SharedJudge.JUDGE.releaseRunners(LEARNER);
  }

  @Test
  void eachStepHasTheVariablesAndOutputOfItsOwnRequest() {
    List<RecordedCall> calls = debug(RACY, RACE);

    List<RecordedCall> writes = calls.stream().filter(it -> lineOf(it) == 7).toList();
    assertThat(writes)
        .extracting(RecordedCall::text)
        .containsExactly("buy(101, 1)", "buy(102, 1)", "buy(101, 1)");
    assertThat(writes)
        .extracting(RecordedCall::output)
        .containsExactly("101 saw 1\n", "102 saw 1\n", "");
    assertThat(writes.getLast().stack().getFirst().variables())
        .isEqualTo(Map.of("user", "101", "item", "1", "stock", "1", "this.calls", "1"));
    assertThat(writes.get(1).changes()).isEqualTo(Map.of("items(id=1)", "stock=0"));
  }

  @Test
  void requestThatThrowsShowsItsVariables() {
    Submission throwing = submission("long left = item - 1;\nreturn 1 / left > 0;");

    assertThat(debug(throwing, RACE))
        .filteredOn(it -> it.ending() == RecordedCall.Ending.THREW)
        .isNotEmpty()
        .allSatisfy(it -> assertThat(it.stack().getFirst().variables()).containsEntry("left", "0"));
  }

  @Test
  void savedRaceStillFails() {
    assertThat(test(RACE)).isInstanceOf(RunOutcome.Broken.class);
  }

  @Test
  void savedTestWhoseFaultNoLongerStrikesIsNoPass() {
    Script alone =
        new Script(
            List.of(new Request(1, 100_000, 0, "buy 101 1")),
            List.of(new Disturbance(1, 20, Disturbance.Kind.CRASH, 0)));

    RunOutcome outcome =
        test(new ReplayableRun("sale", "outage", alone.toPlan(), RecordedRandomDraws.NONE));

    assertThat(outcome).isInstanceOf(RunOutcome.Inconclusive.class);
  }

  private static int lineOf(RecordedCall call) {
    return call.stack().isEmpty() ? 0 : call.stack().getFirst().line();
  }

  private static Submission submission(String body) {
    return new Submission(
        SpringServices.exercise("rush"),
        List.of(SpringServices.sale("int calls;", body)),
        Submission.Mode.RUN);
  }

  private static ReplayableRun replay(Disturbance disturbance) {
    List<Request> requests =
        List.of(new Request(1, 100_000, 0, "buy 101 1"), new Request(2, 110_000, 1, "buy 102 1"));
    return new ReplayableRun(
        "sale",
        "rush",
        new Script(requests, List.of(disturbance)).toPlan(),
        RecordedRandomDraws.NONE);
  }

  private static List<RecordedCall> debug(Submission submission, ReplayableRun run) {
    DebugRequest request =
        new DebugRequest(Optional.of(SingleRunRequest.of(run)), "", DebugRequest.Anchor.FAILURE, 0);
    var replayed = (DebugResult.Replayed) SharedJudge.JUDGE.debug(submission, request, LEARNER);
    return replayed.recording().calls();
  }

  /// The outcome of a test that was saved from a run of `replay` in which a fault struck.
  private static RunOutcome test(ReplayableRun replay) {
    TraceEvent fault =
        new TraceEvent(0, TraceEvent.Kind.EXECUTE, 0, -1, -1, TraceEvent.DISTURBED, "x");
    SavedRun saved = new SavedRun(replay, List.of(), List.of("req1"), List.of(fault));
    DebugRequest request = DebugRequest.ofTests(List.of(saved.encode()));
    var tested = (DebugResult.Tested) SharedJudge.JUDGE.debug(RACY, request, LEARNER);
    return tested.results().getFirst().outcome();
  }
}
