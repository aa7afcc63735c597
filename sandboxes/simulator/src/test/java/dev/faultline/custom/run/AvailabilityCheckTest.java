package dev.faultline.custom.run;

import static dev.faultline.custom.run.FaultLabFixture.engine;
import static dev.faultline.custom.run.FaultLabFixture.events;
import static dev.faultline.custom.run.FaultLabFixture.run;
import static dev.faultline.custom.run.FaultLabFixture.verdict;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import api.FaultLab.Ping;
import api.FaultLab.Pong;
import dev.faultline.custom.run.FaultLabFixture.QuorumServer;
import dev.faultline.custom.spec.ScenarioBuilder;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceEvent.Kind;
import dev.faultline.sim.network.NodeSets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class AvailabilityCheckTest {
  private static final Duration WITHIN = Duration.ofMillis(400);

  @Test
  void waitingForAllFailsDuringAPartitionAtTheLimit() {
    SpecEngine engine =
        available(lab ->
            lab.script(
                it -> it.partition(0, 900, lab.server(4)).request(10, lab.client(), new Ping(1))));

    RunResult result = run(engine, () -> new QuorumServer(5), 1);

    assertThat(verdict(result)).isEqualTo("serves");
    assertThat(events(result, Kind.BREAK))
        .extracting(TraceEvent::timeMicros)
        .containsExactly(410_000L);
  }

  @Test
  void timeCountsFromWhenTheCallerReachesAMajority() {
    SpecEngine engine =
        available(lab ->
            lab.script(it ->
                it.partition(0, 2_000, lab.client(), lab.server(0), lab.server(1))
                    .pause(lab.server(4), 0, 5_000)
                    .request(10, lab.client(), new Ping(1))));

    assertThat(events(run(engine, () -> new QuorumServer(5), 1), Kind.BREAK))
        .extracting(TraceEvent::timeMicros)
        .containsExactly(2_400_000L);
  }

  @Test
  void majorityPassesUnderEveryMixOfFaultsAndALargerQuorumDoesNot() {
    Set<String> majority = new TreeSet<>();
    Set<String> larger = new TreeSet<>();
    for (int mix = 0; mix < 128; mix++) {
      long selected = mix;
      SpecEngine engine =
          available(lab -> {
            ScenarioBuilder it = lab.scenario();
            List<Runnable> faults =
                List.of(
                    () -> it.loss().delays(),
                    it::partitions,
                    it::oneWayCuts,
                    it::partialPartitions,
                    () -> it.pauses(lab.servers()),
                    () -> it.crashes(lab.servers()),
                    () -> it.permanentFailures(lab.servers(), 2));
            NodeSets.list(selected).forEach(index -> faults.get(index).run());
          });
      majority.add(verdict(run(engine, () -> new QuorumServer(3), mix)));
      larger.add(verdict(run(engine, () -> new QuorumServer(4), mix)));
    }

    assertThat(majority).containsExactly("Passed[]");
    assertThat(larger).contains("serves");
  }

  @Test
  void isolatedCallerIsNotSaidToReachItself() {
    SpecEngine engine =
        engine(lab -> {
          lab.exercise().localCalls(lab.servers()).send(Ping.class, Pong.class, _ -> new Ping(1));
          lab.exercise().available("serves", lab.servers(), 1, WITHIN);
          lab.script(
              it -> it.partition(0, 900, lab.server(0)).request(10, lab.server(0), new Ping(1)));
        });

    assertThat(run(engine, () -> new QuorumServer(2), 1).outcome())
        .isInstanceOfSatisfying(
            RunOutcome.Broken.class,
            it -> assertThat(it.says().key()).isEqualTo("custom.unavailable-alone"));
  }

  @Test
  void scenarioChecksOnlyTheNamedProperties() {
    SpecEngine engine =
        available(lab -> {
          lab.exercise().invariant("silent", Ping.class, (_, history) -> history.fail("A request"));
          lab.exercise().eventually("ignored", history -> history.fail("Never"));
          lab.exercise().eventually("named", history -> history.fail("Never"));
          lab.scenario().checksOnly("named");
        });

    assertThat(verdict(run(engine, () -> new QuorumServer(6), 1))).isEqualTo("named");
  }

  @Test
  void unknownPropertyOfAScenarioIsRefused() {
    assertThatThrownBy(() -> available(lab -> lab.scenario().checksOnly("typo")))
        .isInstanceOfSatisfying(
            SpecException.class,
            it -> assertThat(it.reason().key()).isEqualTo("spec.unknown-property"));
  }

  @Test
  void safetyOnlyScenarioRequiresNoProgress() {
    assertThat(
            verdict(
                run(available(lab -> lab.scenario().safetyOnly()), () -> new QuorumServer(6), 1)))
        .isEqualTo("Passed[]");
  }

  @Test
  void limitBeyondTheDeadlineIsRefused() {
    assertThatThrownBy(() ->
            available(lab -> {
              lab.scenario();
              lab.exercise().deadline(Duration.ofMillis(300));
            }))
        .hasMessage("short-deadline [available(…), 400, 300]");
  }

  private static SpecEngine available(Consumer<FaultLabFixture> scenario) {
    return engine(
        scenario.andThen(
            lab -> lab.exercise().availableWithMajority("serves", lab.servers(), WITHIN)));
  }
}
