package dev.faultline.engine.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.traffic.api.ClientConnection;
import dev.faultline.engine.traffic.api.ConnectionBalancer;
import dev.faultline.engine.traffic.api.RequestBalancer;
import dev.faultline.engine.traffic.api.ServerReport;
import dev.faultline.engine.traffic.api.WeightedServer;
import dev.faultline.sim.Named;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.LimitScenarios;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.FlowParameter;
import dev.faultline.sim.flow.FlowRecording;
import dev.faultline.sim.flow.FlowRole;
import dev.faultline.sim.flow.RequestStatistics;
import dev.faultline.sim.flow.TrafficScript;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The roles `connections` and `requests`, and the claims of their lesson.
class BalancingTest {

  private static final TrafficEngine ENGINE = new TrafficEngine();
  private static final List<FlowRole<?>> ROLES =
      List.of(ENGINE.flow("connections"), ENGINE.flow("requests"));

  private record FixedChoice(int id) implements ConnectionBalancer, RequestBalancer {

    @Override
    public void onServers(List<WeightedServer> servers) {}

    @Override
    public int pick(ClientConnection connection) {
      return id;
    }

    @Override
    public int pick(List<ServerReport> servers, long nowMicros, RandomGenerator random) {
      return id;
    }
  }

  /// Round robin that ejects a server permanently at its first error.
  private static final class NeverReadmits implements RequestBalancer {
    private final Set<Integer> ejected = new HashSet<>();
    private int turn;

    @Override
    public int pick(List<ServerReport> servers, long nowMicros, RandomGenerator random) {
      List<ServerReport> usable =
          servers.stream().filter(it -> !ejected.contains(it.id())).toList();
      return usable.isEmpty() ? servers.getFirst().id() : usable.get(turn++ % usable.size()).id();
    }

    @Override
    public void onDone(int server, boolean isServed, long tookMicros, long nowMicros) {
      if (!isServed) {
        ejected.add(server);
      }
    }
  }

  /// Records the total weight of each server list.
  private record WeightRecorder(List<Integer> sums) implements ConnectionBalancer {

    @Override
    public void onServers(List<WeightedServer> servers) {
      sums.add(servers.stream().mapToInt(WeightedServer::weight).sum());
    }

    @Override
    public int pick(ClientConnection connection) {
      return 0;
    }
  }

  @Test
  void referencesPassEveryFamilyAndFuzzedScripts() {
    SeededRandom random = SeededRandom.stream(1, RandomStreamName.of("test"));
    for (FlowRole<?> role : ROLES) {
      for (FlowRole.Family family : role.families()) {
        for (TrafficScript script : List.of(family.script(random), role.storm(random, false))) {
          assertThat(ENGINE.record(role.id(), script, role::plain).failure())
              .as(script.text())
              .isEmpty();
        }
      }
    }
  }

  @Test
  void fuzzerFailsMoreThanTwoServersAtOnce() {
    SeededRandom random = SeededRandom.stream(3, RandomStreamName.of("test"));
    FlowRole<?> role = ENGINE.flow("requests");

    List<TrafficScript> correlated =
        Stream.generate(() -> role.storm(random, false))
            .limit(40)
            .filter(it -> it.faults().stream().filter(fault -> fault.fromMillis() == 0).count() > 2)
            .filter(it -> it.faults().stream().map(FlowFault::kind).distinct().count() == 1)
            .toList();

    assertThat(correlated)
        .hasSizeGreaterThan(2)
        .allSatisfy(
            it -> assertThat(ENGINE.record(role.id(), it, role::plain).failure()).isEmpty());
  }

  @Test
  void everyLimitScenarioExposesABalancerThatNeverReadmits() {
    SeededRandom random = SeededRandom.stream(4, RandomStreamName.of("test"));
    for (LimitScenarios.Sized scenario : ENGINE.flow("requests").limits().sized()) {
      Stream<RunOutcome> outcomes =
          Stream.generate(() -> scenario.generator().plan(random, 2))
              .limit(4)
              .map(plan -> new RunSpec("requests", "storm", plan, RandomSource.ofSeed(1)))
              .map(spec ->
                  ENGINE.run(spec, NeverReadmits::new, new RunOptions(1L << 30, false)).outcome());

      assertThat(outcomes)
          .anySatisfy(it -> assertThat(it).asString().contains("broken.server-used"));
    }
  }

  @Test
  void referencesPassWithExtremeParametersAndFaults() {
    SeededRandom random = SeededRandom.stream(2, RandomStreamName.of("test"));
    for (FlowRole<?> role : ROLES) {
      for (FlowParameter parameter : role.dials()) {
        for (int value : List.of(parameter.stops().getFirst(), parameter.stops().getLast())) {
          TrafficScript script = TrafficScript.read("seconds.2_load.10").with(parameter, value);
          for (FlowFault.Kind kind : role.faultKinds()) {
            script =
                script.with(
                    kind.strikes(
                        random.index(12),
                        kind.amount().stops().getLast(),
                        random.index(2_500),
                        random.nextInt(1, 3_000)));
          }

          assertThat(violatedProperty(ENGINE.record(role.id(), script, role::plain)))
              .as(script.text())
              .isEmpty();
        }
      }
    }
  }

  @Test
  void fuzzedServerListsStayWithinTaskLimits() {
    SeededRandom random = SeededRandom.stream(3, RandomStreamName.of("test"));
    for (int run = 0; run < 40; run++) {
      TrafficScript script = ENGINE.flow("connections").storm(random, true);
      List<Integer> sums = new ArrayList<>();
      ENGINE.record("connections", script, () -> new WeightRecorder(sums));

      // The first list, four changes, and the list that the standby receives.
      assertThat(sums).as(script.text()).hasSizeLessThanOrEqualTo(6).allMatch(sum -> sum <= 32);
    }
  }

  @Test
  void balancerIsNotCalledWithoutServers() {
    for (FlowRole<?> role : ROLES) {
      FlowRecording recording =
          ENGINE.record(
              role.id(), TrafficScript.read("seconds.2_servers.1_down.0.1.0.1000"), role::plain);

      assertThat(recording.failure()).isEmpty();
      assertThat(recording.totals().lost()).isPositive();
    }
  }

  @Test
  void pickingDownOrUnknownServerIsRejected() {
    TrafficScript script = TrafficScript.read("seconds.2_down.0.1.0.1000");
    for (int id : List.of(Integer.MIN_VALUE, -1, 0, 1, 6, 11, Integer.MAX_VALUE)) {
      assertThat(violatedProperty(ENGINE.record("requests", script, () -> new FixedChoice(id))))
          .isEqualTo("listed-server");
      assertThat(violatedProperty(ENGINE.record("connections", script, () -> new FixedChoice(id))))
          .isEqualTo("healthy-server");
    }
  }

  @Test
  void unusedServerIsReported() {
    RequestBalancer allButTheLast = (servers, _, random) -> random.nextInt(1, servers.size());

    assertThat(
            violatedProperty(
                ENGINE.record("requests", TrafficScript.read("load.50"), () -> allButTheLast)))
        .isEqualTo("server-used");
  }

  @Test
  void roundRobinOverloadsSlowServerButHasLowerP99() {
    FlowRecording roundRobin = simulate("one-slow-server", "round-robin");
    RequestStatistics least = simulate("one-slow-server", "least-connections").totals();

    assertThat(violatedProperty(roundRobin)).isEqualTo("short-tail");
    assertThat(List.of(least.count(), roundRobin.totals().lost(), least.lost()))
        .containsExactly(2_443, 343, 5);
    assertThat(List.of(roundRobin.totals().p99Micros() / 1_000, least.p99Micros() / 1_000))
        .containsExactly(152L, 434L);
  }

  @Test
  void staleReportsCauseHerdingWithLeastConnections() {
    RequestStatistics two = simulate("herd", "random-choices").totals();

    assertThat(simulate("herd", "least-connections").totals().lost()).isEqualTo(773);
    assertThat(simulate("herd", "_staleness.0", "least-connections", "").totals().lost()).isZero();
    assertThat(two.lost()).isZero();
    assertThat(simulate("herd", "", "random-choices", "choices.1").totals().p99Micros())
        .isLessThan(two.p99Micros());
  }

  @Test
  void fastFailingServerAttractsRequests() {
    assertThat(violatedProperty(simulate("black-hole", "least-connections")))
        .isEqualTo("few-errors");
    assertThat(simulate("black-hole", "round-robin").totals().lost()).isEqualTo(299);
  }

  @Test
  void uniformSamplingUnderusesLargeServer() {
    assertThat(violatedProperty(simulate("large-and-small", "random-choices")))
        .isEqualTo("short-tail");
  }

  @Test
  void noPolicyCompensatesForSlowAutoscaling() {
    assertThat(simulate("day-and-night", "random-choices").totals().lost()).isZero();
    for (FlowRole.Policy<?> policy : ENGINE.flow("requests").policies()) {
      assertThat(simulate("day-and-night", "_autoscaling.2000", policy.id(), "").totals().lost())
          .isGreaterThan(1_000);
    }
  }

  @Test
  void hashModuloMovesMostConnections() {
    FlowRecording recording = simulate("one-server-leaves", "hash-modulo");

    assertThat(violatedProperty(recording)).isEqualTo("few-moves");
    assertThat(recording.failure().orElseThrow().message().arguments()).contains("603", "2404");
    assertThat(recording.samples()).anyMatch(FlowRecording.SampledRequest::isMarked);
  }

  @Test
  void fewPointsOrOneAddressMakeUnevenShares() {
    assertThat(violatedProperty(simulate("one-server-leaves", "", "hash-ring", "ring-points.1")))
        .isEqualTo("weighted-share");
    assertThat(
            violatedProperty(simulate("one-server-leaves", "_one-address.75", "address-ring", "")))
        .isEqualTo("weighted-share");
  }

  @Test
  void failoverBreaksConnectionTableButNotHashing() {
    assertThat(violatedProperty(simulate("balancer-replaced", "connection-table")))
        .isEqualTo("same-server");
    assertThat(simulate("balancer-replaced", "rendezvous").totals().lost()).isZero();
  }

  @Test
  void referencesSurvivePuzzleSolutions() {
    assertThat(
            violatedProperty(
                simulate(
                    "slow-spells",
                    "_slow.1.20.1000.1000_slow.1.20.5000.1000_slow.1.20.9000.1000",
                    "wary-choices",
                    "")))
        .isEmpty();
    assertThat(
            violatedProperty(
                simulate(
                    "eight-servers",
                    "_errors.2.100.2000.7000_errors.5.100.3000.6000",
                    "wary-choices",
                    "")))
        .isEmpty();
    assertThat(
            violatedProperty(
                simulate(
                    "maintenance-night",
                    "_down.1.1.2000.4000_down.3.1.5000.3000_down.4.1.5500.1000",
                    "rendezvous",
                    "")))
        .isEmpty();
  }

  private static String violatedProperty(FlowRecording recording) {
    return recording.failure().map(FlowRecording.Failure::property).orElse("");
  }

  private static FlowRecording simulate(String preset, String policy) {
    return simulate(preset, "", policy, "");
  }

  private static FlowRecording simulate(
      String preset, String scriptSuffix, String policy, String parameters) {
    FlowRole<?> role =
        ENGINE.flow(
            ENGINE.presets().stream()
                .filter(it -> it.name().equals(preset))
                .findFirst()
                .orElseThrow()
                .role());
    TrafficScript script =
        TrafficScript.read(
            Named.find(role.openings(), preset, "no preset").script().text() + scriptSuffix);
    return ENGINE.record(
        role.id(),
        script,
        Named.find(role.policies(), policy, "no policy").strategy(TrafficScript.read(parameters)));
  }
}
