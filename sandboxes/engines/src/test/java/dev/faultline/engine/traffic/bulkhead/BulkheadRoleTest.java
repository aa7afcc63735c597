package dev.faultline.engine.traffic.bulkhead;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.traffic.api.Bulkhead;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.flow.FlowEngine;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.FlowParameter;
import dev.faultline.sim.flow.FlowRecording;
import dev.faultline.sim.flow.FlowRole;
import dev.faultline.sim.flow.InvalidFlowScriptException;
import dev.faultline.sim.flow.TrafficScript;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BulkheadRoleTest {

  private final BulkheadRole role = new BulkheadRole();
  private final FlowEngine engine = new FlowEngine(1, role) {};

  @Test
  void referencePassesFamiliesAndFuzzedScripts() {
    SeededRandom random = SeededRandom.stream(1, RandomStreamName.of("test"));

    for (FlowRole.Family family : role.families()) {
      for (TrafficScript script : List.of(family.script(random), role.storm(random, false))) {
        assertThat(engine.record(role.id(), script, role::plain).failure())
            .as(script.text())
            .isEmpty();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "hang.5.1.1000.19000, shared-pool, '', fault-contained, lost.waited",
    "'', limit-only, module-share.5, fault-contained, lost.refused",
    "hang.5.1.1000.4000, limit-and-timeout, module-timeout.300, fault-contained, lost.timed-out",
    "bad-input.0.20.0.9000, restart-module, restart-faults.1, fault-contained, lost.needless-restart",
    "crash.2.1.2000.4000, restart-process, '', fault-contained, lost.process-restart",
    "hang.5.1.1000.4000, limit-only, '', module-recovers, lost.shut-out",
    "crash.2.1.2000.100, limit-and-timeout, '', module-recovers, lost.still-crashed",
    "leak.1.15.1000.6000, limit-and-timeout, '', memory-lasts, out-of-memory",
    "rush.3.8.3000.5000, limit-only, module-share.16, rush-served, rush"
  })
  void wrongPolicyGetsSpecificVerdict(
      String script, String policy, String settings, String property, String key) {
    FlowRecording.Failure failure = simulate(script, policy, settings).failure().orElseThrow();

    assertThat(failure.property()).isEqualTo(property);
    assertThat(failure.message().key()).isEqualTo("bulkhead." + key);
  }

  @Test
  void limitConfinesHangToItsModule() {
    FlowRecording recording = simulate("hang.5.1.1000.19000", "limit-only", "");

    assertThat(recording.failure()).isEmpty();
    assertThat(recording.totals().lost()).isEqualTo(335);
  }

  @Test
  void moduleRecoversWithTimeout() {
    assertThat(simulate("hang.5.1.1000.4000", "limit-and-timeout", "").failure()).isEmpty();
  }

  @Test
  void largerPoolOnlyDelaysExhaustion() {
    TrafficScript hang = InvalidFlowScriptException.find(role.openings(), "reports-hang").script();
    String larger = hang.text() + "_pool-workers.400_load.50";

    assertThat(simulate(larger, "shared-pool", "").failure()).isEmpty();
    assertThat(simulate(larger + "_seconds.20", "shared-pool", "").failure()).isPresent();
  }

  @Test
  void equalSplitRefusesWhileMostWorkersAreIdle() {
    FlowRecording recording = simulate("rush.3.8.3000.5000", "limit-only", "module-share.16");

    assertThat(recording.totals().lost()).isGreaterThan(300);
    assertThat(recording.frames()).allMatch(frame -> frame.gauges().get(1).busyPercent() < 50);
  }

  @ParameterizedTest
  @CsvSource({
    "load.25_pool-workers.60_seconds.120",
    "load.1000_seconds.4",
    "load.60000_pool-workers.400_seconds.4",
    "pool-workers.60_seconds.4_rush.0.40.0.4000_rush.1.40.0.4000_rush.2.40.0.4000"
  })
  void correctPolicyPassesWithExtremeParameters(String script) {
    assertThat(
            simulate(script, "restart-module", "")
                .failure()
                .map(FlowRecording.Failure::property)
                .orElse(""))
        .isEmpty();
  }

  @Test
  void randomFaultsProduceCompleteRecording() {
    SeededRandom random = SeededRandom.stream(2, RandomStreamName.of("test"));

    for (int run = 0; run < 30; run++) {
      TrafficScript script = TrafficScript.read("pool-workers.60_seconds.6");
      for (FlowFault.Kind kind : role.faultKinds()) {
        int length = (int) random.scaled(1, FlowRole.MAX_MILLIS);
        script =
            script.with(
                kind.strikes(
                    random.index(8),
                    extremeValue(kind.amount(), random),
                    100 * random.index(70),
                    length));
      }
      FlowRole.Policy<Bulkhead> policy = role.policies().get(run % role.policies().size());
      TrafficScript settings = TrafficScript.CALM;
      for (FlowParameter parameter : policy.dials()) {
        settings = settings.with(parameter, extremeValue(parameter, random));
      }

      assertThat(simulate(script.text(), policy.id(), settings.text()).frames())
          .hasSize(FlowRecording.FRAMES);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, misuse.module-timeout", "-1, misuse.module-timeout", "1, misuse.no-remedy"})
  void invalidReturnValueIsExplained(long timeoutMicros, String key) {
    Strategy invalid =
        () ->
            Proxy.newProxyInstance(
                Bulkhead.class.getClassLoader(),
                new Class<?>[] {Bulkhead.class},
                (_, method, _) ->
                    switch (method.getName()) {
                      case "admit" -> true;
                      case "timeoutMicros" -> timeoutMicros;
                      default -> null;
                    });

    FlowRecording recording = engine.record(role.id(), TrafficScript.CALM, invalid);

    assertThat(recording.failure().orElseThrow().message().key()).isEqualTo(key);
  }

  private static int extremeValue(FlowParameter parameter, SeededRandom random) {
    return random.chance(0.5) ? parameter.stops().getFirst() : parameter.stops().getLast();
  }

  private FlowRecording simulate(String script, String policy, String settings) {
    Strategy strategy =
        InvalidFlowScriptException.find(role.policies(), policy)
            .strategy(TrafficScript.read(settings));
    return engine.record(role.id(), TrafficScript.read(script), strategy);
  }
}
