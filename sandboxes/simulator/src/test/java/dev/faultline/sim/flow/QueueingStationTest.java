package dev.faultline.sim.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The outcomes of calls.
class QueueingStationTest {

  private final Flow flow = QueueingLawsTest.flow(1, 10 * Flow.SECOND);
  private final QueueingStation users = QueueingLawsTest.station(flow, 0);
  private final QueueingStation server = QueueingLawsTest.station(flow, 1).link(1);
  private final List<String> outcomes = new ArrayList<>();

  @Test
  void fullQueueRefusesCalls() {
    server.queueSize(1);
    call(10);
    call(10);
    call(10);

    assertThat(runAndGetOutcomes())
        .containsExactly("2 REFUSED at 2", "0 SERVED at 12", "1 SERVED at 22");
  }

  @Test
  void workContinuesAfterCallerTimesOut() {
    call(100).timeOutAfter(5);
    call(10).timeOutAfter(Long.MAX_VALUE);

    assertThat(runAndGetOutcomes()).containsExactly("0 LATE at 5", "1 SERVED at 112");
  }

  @Test
  void crashFailsActiveCallsAndRefusesQueuedOnes() {
    call(100);
    call(100);
    flow.after(50, server::crash);

    assertThat(runAndGetOutcomes()).containsExactly("1 REFUSED at 51", "0 FAILED at 51");
  }

  @Test
  void hungStationHoldsWorkersUntilRecovery() {
    server.health(new QueueingStationHealth(QueueingStationHealth.State.HUNG, 1, 0));
    call(10);
    call(10);
    flow.after(500, () -> server.health(QueueingStationHealth.HEALTHY));

    assertThat(runAndGetOutcomes()).containsExactly("0 FAILED at 501", "1 SERVED at 511");
  }

  @Test
  void cancelledQueuedCallUsesNoWorker() {
    call(10);
    QueueingStationCall leaving = call(100);
    call(10);
    flow.after(5, () -> leaving.finish(CallOutcome.REFUSED));

    assertThat(runAndGetOutcomes())
        .containsExactly("1 REFUSED at 6", "0 SERVED at 12", "2 SERVED at 22");
  }

  @Test
  void autoscalerFollowsLoadWithStartupDelay() {
    new Autoscaler(1, 8, 50, Flow.SECOND / 2, Flow.SECOND / 4).watch(server);
    PoissonArrivals.start(
        flow,
        micros -> micros < 5 * Flow.SECOND ? 6_000 : 0,
        request -> users.call(server, request, Flow.MILLI, QueueingLawsTest::end));
    List<Integer> workers = new ArrayList<>();
    for (int millis : List.of(700, 800, 4_000, 9_900)) {
      flow.after(millis * Flow.MILLI, () -> workers.add(server.workers()));
    }

    flow.run();

    assertThat(workers).containsExactly(1, 2, 8, 1);
  }

  @Test
  void rateCurvesShareTheMeanAndDifferInShape() {
    List<ArrivalRateCurve> curves =
        List.of(
            ArrivalRateCurve.STEADY,
            ArrivalRateCurve.bursts(10 * Flow.SECOND),
            ArrivalRateCurve.days(10 * Flow.SECOND),
            ArrivalRateCurve.replayed(List.of(3, 0, 1, 0, 1), 2 * Flow.SECOND));
    List<Integer> inTwoSeconds = List.of(4_000, 2_000, 1_880, 12_000);
    curves.forEach(it -> PoissonArrivals.start(flow, micros -> 2_000 * it.at(micros), _ -> {}));

    flow.run();

    for (int group : List.of(0, 1, 2, 3)) {
      List<FlowRequest> own = flow.requests().stream().filter(it -> it.group() == group).toList();
      assertThat(own.size()).isCloseTo(20_000, withinPercentage(3));
      assertThat((int) own.stream().filter(it -> it.arrivedMicros() < 2 * Flow.SECOND).count())
          .isCloseTo(inTwoSeconds.get(group), withinPercentage(10));
    }
  }

  @Test
  void floodEndsTheRunEarly() {
    PoissonArrivals.start(
        flow, _ -> 1e9, request -> users.call(server, request, 10, QueueingLawsTest::end));

    assertThat(flow.run()).isFalse();
    assertThat(flow.requests().size()).isLessThanOrEqualTo(Flow.MAX_EVENTS);
  }

  private QueueingStationCall call(long workMicros) {
    return users.call(
        server,
        flow.newRequest(0, 0),
        workMicros,
        it -> outcomes.add(it.request().index() + " " + it.outcome() + " at " + flow.nowMicros()));
  }

  private List<String> runAndGetOutcomes() {
    flow.run();
    return outcomes;
  }
}
