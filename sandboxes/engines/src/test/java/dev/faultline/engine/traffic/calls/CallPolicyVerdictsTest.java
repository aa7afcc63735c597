package dev.faultline.engine.traffic.calls;

import static dev.faultline.engine.traffic.calls.CallPolicyRuns.ROLE;
import static dev.faultline.engine.traffic.calls.CallPolicyRuns.policy;
import static dev.faultline.engine.traffic.calls.CallPolicyRuns.simulate;
import static dev.faultline.engine.traffic.calls.CallPolicyRuns.violatedProperty;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.traffic.api.CallKind;
import dev.faultline.engine.traffic.api.CallPolicy;
import dev.faultline.engine.traffic.api.CallReply;
import dev.faultline.engine.traffic.api.ServiceCall;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.FlowParameter;
import dev.faultline.sim.flow.FlowRecording;
import dev.faultline.sim.flow.TrafficScript;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallPolicyVerdictsTest {

  private static final String OUTAGE = "down.0.1.0.1000";
  private static final String HANG = "hang.0.1.0.5000";
  private static final Consumer<ServiceCall> SEND = call -> call.send(0, 50_000);

  private final SeededRandom random = SeededRandom.stream(1, RandomStreamName.of("calls"));

  @Test
  void referencePassesFamiliesAndFuzzedScripts() {
    for (CallPolicyScenarioFamily family : CallPolicyScenarioFamily.values()) {
      assertThat(simulate(family.script(random), ROLE::plain).failure()).isEmpty();
      assertThat(simulate(ROLE.storm(random, /* isExtended= */ false), ROLE::plain).failure())
          .isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "READ_DEAD_REPLICA, FAILFAST, one-fault-masked",
    "READ_DEAD_REPLICA, FAILSAFE, true-answer",
    "READ_DEAD_REPLICA, FORKING, retries-in-budget",
    "READ_TOTAL_OUTAGE, FAILOVER, retries-in-budget",
    "PAY_IN_DOUBT, FAILOVER, paid-once",
    "PAY_IN_DOUBT, FORKING, paid-once",
    "AUDIT_SINK_DOWN, FAILFAST, main-path-spared",
    "AUDIT_SINK_DOWN, FAILBACK, no-needless-attempt",
    "QUOTE_IN_A_HURRY, FAILOVER, one-fault-masked",
    "FLUSH_EVERYWHERE, FORKING, true-answer",
    "SUGGEST_HANGS, FAILSAFE, left-alone",
    "NOTIFY_BACKLOG, FAILFAST, main-path-spared",
    "NOTIFY_BACKLOG, FAILSAFE, backlog-bounded"
  })
  void wrongModeForCallKindIsRejected(
      CallPolicyScenarioFamily family, FaultToleranceMode mode, String property) {
    FlowRecording recording =
        simulate(
            family.script(random),
            () ->
                new FaultToleranceStrategies(
                    _ -> mode, 3, FaultToleranceStrategies.UNLIMITED, 100));

    assertThat(violatedProperty(recording)).isEqualTo(property);
  }

  @Test
  void omittedWorkIsReported() {
    assertThat(verdictKey(CallKind.READ, "", this::ignore, this::ignore)).isEqualTo("calls.forgot");
    assertThat(verdictKey(CallKind.READ, "", ServiceCall::fail, this::ignore))
        .isEqualTo("calls.unserved");
    assertThat(verdictKey(CallKind.FLUSH, "", ServiceCall::fail, this::ignore))
        .isEqualTo("calls.skipped");
    assertThat(verdictKey(CallKind.NOTIFY, OUTAGE, SEND, ServiceCall::fallBack))
        .isEqualTo("calls.undelivered");
  }

  @Test
  void responseMustMatchReplies() {
    assertThat(verdictKey(CallKind.PAY, "", SEND, ServiceCall::fail)).isEqualTo("calls.denied");
    assertThat(verdictKey(CallKind.PAY, OUTAGE, SEND, ServiceCall::succeed))
        .isEqualTo("calls.unfounded");
  }

  @Test
  void inDoubtPaymentMustFailFast() {
    Consumer<ServiceCall> failsLast =
        call -> {
          if (call.leftMicros() > 0) {
            call.wakeAfter(call.leftMicros());
          } else {
            call.fail();
          }
        };

    assertThat(verdictKey(CallKind.PAY, HANG, SEND, failsLast)).isEqualTo("calls.dawdled");
  }

  @Test
  void attemptAfterCompletionIsRejected() {
    assertThat(verdictKey(CallKind.READ, "", SEND, SEND)).isEqualTo("calls.sent-done");
    assertThat(verdictKey(CallKind.READ, HANG, SEND.andThen(ServiceCall::fail), SEND))
        .isEqualTo("calls.sent-failed");
  }

  @Test
  void excessiveWaitIsReported() {
    assertThat(verdictKey(CallKind.READ, HANG, call -> call.send(0, Flow.SECOND), this::ignore))
        .isEqualTo("calls.waits");
    for (long micros : new long[] {Long.MAX_VALUE, -1}) {
      assertThat(verdictKey(CallKind.READ, "", call -> call.send(0, micros), this::ignore))
          .isEqualTo("misuse.calls.wait");
      assertThat(verdictKey(CallKind.READ, "", call -> call.wakeAfter(micros), this::ignore))
          .isEqualTo("misuse.calls.wait");
    }
  }

  @Test
  void endlessRetriesAreReported() {
    assertThat(verdictKey(CallKind.READ, OUTAGE, SEND, SEND)).isEqualTo("misuse.calls.endless");
    assertThat(verdictKey(CallKind.READ, "", call -> call.send(0, 0), call -> call.send(0, 0)))
        .isEqualTo("misuse.calls.endless");
    assertThat(verdictKey(CallKind.READ, "", SEND, call -> call.wakeAfter(0)))
        .isEqualTo("misuse.calls.restless");
    assertThat(verdictKey(CallKind.NOTIFY, OUTAGE, SEND, SEND)).isEqualTo("calls.sent-often");
  }

  @Test
  void unknownReplicaIsReported() {
    for (int replica : new int[] {-1, 3}) {
      assertThat(verdictKey(CallKind.READ, "", call -> call.send(replica, 1), this::ignore))
          .isEqualTo("misuse.calls.replica");
    }
  }

  @Test
  void referencePassesWithExtremeParameters() {
    for (FlowParameter parameter : ROLE.dials()) {
      for (int value : List.of(parameter.stops().getFirst(), parameter.stops().getLast())) {
        TrafficScript script = faultyScript().with(parameter, value);
        String edges = "edge-1.%d_edge-3.%d".formatted(random.index(7), random.index(7));

        assertThat(violatedProperty(simulate(script, ROLE::plain))).as(script.text()).isEmpty();
        assertThat(simulate(script, policy("no-retry-budget", edges)).frames()).isNotEmpty();
      }
    }
  }

  private void ignore(ServiceCall unused) {}

  private TrafficScript faultyScript() {
    TrafficScript script =
        TrafficScript.CALM
            .with(ServiceChainSimulation.KIND, ServiceChainSimulation.MIXED)
            .with(ServiceChainSimulation.RATE, 10);
    for (FlowFault.Kind kind : ROLE.faultKinds()) {
      int worst = kind.amount().stops().getLast();
      script = script.with(kind.strikes(random.index(7), worst, random.index(5_000), 2_000));
    }
    return script;
  }

  /// The message key of the run's verdict.
  private static String verdictKey(
      CallKind kind, String faults, Consumer<ServiceCall> first, Consumer<ServiceCall> later) {
    TrafficScript script =
        new TrafficScript(
            CallPolicyScenarioFamily.of(kind, 10, 5).dials(), TrafficScript.read(faults).faults());
    return simulate(script, () -> new StubPolicy(first, later))
        .failure()
        .orElseThrow()
        .message()
        .key();
  }

  private record StubPolicy(Consumer<ServiceCall> first, Consumer<ServiceCall> later)
      implements CallPolicy {

    @Override
    public void onCall(ServiceCall call) {
      first.accept(call);
    }

    @Override
    public void onReply(ServiceCall call, int replica, CallReply reply) {
      later.accept(call);
    }

    @Override
    public void onWake(ServiceCall call) {
      later.accept(call);
    }
  }
}
