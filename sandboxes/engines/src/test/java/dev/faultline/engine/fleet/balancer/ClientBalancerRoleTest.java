package dev.faultline.engine.fleet.balancer;

import static dev.faultline.engine.fleet.FleetRuns.cells;
import static dev.faultline.engine.fleet.FleetRuns.view;
import static dev.faultline.engine.fleet.FleetRuns.violations;
import static dev.faultline.engine.fleet.FleetRuns.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.fleet.api.ClientBalancer;
import dev.faultline.sim.Fault;
import dev.faultline.sim.Operation;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.View;
import dev.faultline.sim.View.Piece.Look;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientBalancerRoleTest {

  /// The reference with one flaw.
  private record FlawedBalancer(String flaw, ClientBalancer delegate) implements ClientBalancer {
    @Override
    public List<String> subset(int client, int clients, List<String> endpoints, int size) {
      return switch (flaw) {
        case "same-subset" -> endpoints.subList(0, size);
        case "blocks" -> delegate.subset(client * size, endpoints.size(), endpoints, size);
        default -> delegate.subset(client, clients, endpoints, size);
      };
    }

    @Override
    public void onResponse(String endpoint, int status, long nowMicros) {
      delegate.onResponse(endpoint, flaw.equals("4xx") && status >= 400 ? 500 : status, nowMicros);
    }

    @Override
    public List<String> candidates(List<String> subset, long nowMicros) {
      return switch (flaw) {
        case "all" -> subset;
        case "forever" -> delegate.candidates(subset, 0);
        case "no-panic" ->
            subset.stream()
                .filter(it -> delegate.candidates(List.of(it, "spare"), nowMicros).contains(it))
                .toList();
        default -> delegate.candidates(subset, nowMicros);
      };
    }
  }

  @ParameterizedTest
  @CsvSource({
    "lb-errors, all, lb-ejects",
    "lb-errors, 4xx, lb-keeps-healthy",
    "lb-recovery, forever, lb-readmits",
    "lb-outage, no-panic, lb-panics",
    "lb-large-fleet, same-subset, lb-subsets-balanced",
    "lb-scaling, blocks, lb-subsets-stable"
  })
  void monitorRejectsAFlaw(String family, String flaw, String property) {
    Strategy flawed = () -> new FlawedBalancer(flaw, new PlainClientBalancer());

    assertThat(violations("client-balancer", family, flawed)).contains(property);
  }

  /// The reference, but it loses its state whenever it chooses a subset.
  private static final class ForgetfulBalancer implements ClientBalancer {
    private ClientBalancer delegate = new PlainClientBalancer();

    @Override
    public List<String> subset(int client, int clients, List<String> endpoints, int size) {
      delegate = new PlainClientBalancer();
      return delegate.subset(client, clients, endpoints, size);
    }

    @Override
    public void onResponse(String endpoint, int status, long nowMicros) {
      delegate.onResponse(endpoint, status, nowMicros);
    }

    @Override
    public List<String> candidates(List<String> subset, long nowMicros) {
      return delegate.candidates(subset, nowMicros);
    }
  }

  @Test
  void ejectionsMustSurviveANewSubset() {
    assertThat(violations("client-balancer", "lb-outage", ForgetfulBalancer::new)).isEmpty();
    assertThat(violations("client-balancer", "lb-shrinking", ForgetfulBalancer::new))
        .contains("lb-ejects");
  }

  @Test
  void subsetLimitsAreOneAboveTheWorstResultsOfARing() {
    ClientBalancer ring = new PlainClientBalancer();
    SeededRandom random = SeededRandom.stream(1, RandomStreamName.of("surveys"));
    long spread = 0;
    long replaced = 0;
    for (int i = 0; i < 1_000; i++) {
      SubsetSurvey survey = BalancerScenarios.survey(random, /* leaves= */ true);
      List<String> all = survey.namesWithout(0);
      List<String> remaining = survey.namesWithout(survey.leaving());
      List<List<String>> subsets = new ArrayList<>();
      for (int client = 0; client < survey.clients(); client++) {
        subsets.add(ring.subset(client, survey.clients(), all, survey.size()));
        List<String> after = ring.subset(client, survey.clients(), remaining, survey.size());
        replaced = Math.max(replaced, BalancerMonitor.replaced(subsets.getLast(), after));
      }
      IntSummaryStatistics connections = BalancerMonitor.connections(subsets, all);
      spread = Math.max(spread, connections.getMax() - connections.getMin());
    }

    assertThat(spread + 1).isEqualTo(BalancerMonitor.MAX_CONNECTION_SPREAD);
    assertThat(replaced + 1).isEqualTo(BalancerMonitor.MAX_REPLACED);
  }

  @ParameterizedTest
  @CsvSource({"lb-central, 3", "lb-library, 6", "lb-sidecar, 6"})
  void eachBalancerLearnsOfAFailureByItself(String preset, int failedCalls) {
    assertThat(cells(view(preset, plan -> plan), "b2", "executed")).hasSize(failedCalls);
  }

  @ParameterizedTest
  @CsvSource({"lb-central, 0/8", "lb-sidecar, 5/8"})
  void onlyACentralBalancerTakesAllClientsDown(String preset, String secondClient) {
    View view = view(preset, plan -> with(plan, new Fault.Kill(2, 1)));

    assertThat(cells(view, "c1", "succeeded")).endsWith("0/8");
    assertThat(cells(view, "c2", "succeeded")).endsWith(secondClient);
  }

  @Test
  void onlyTheFirstRemovalChangesTheSubset() {
    Operation[] removals = {new Operation(1, 0, "remove 2"), new Operation(2, 0, "remove 3")};
    View view = view("lb-subsets", plan -> with(plan, removals));
    assertThat(cells(view, "app1", "subset")).containsExactly("b1, b2, b3, b4", "b1, b3, b4, b5");
  }

  @Test
  void heatMapShadesACellByItsRequests() {
    assertThat(view("lb-central", plan -> plan).strips())
        .extracting(it -> it.pieces().getFirst().look())
        .containsSubsequence(Look.PLAIN, Look.HEAT_LOW, Look.HEAT_MEDIUM, Look.HEAT_HIGH);
  }

  @Test
  void failingInstanceAffectsOnlyTheClientsThatUseIt() {
    View view = view("lb-subsets", plan -> with(plan, new Operation(0, 5, "respond 500")));

    assertThat(Stream.of("app1", "app2", "app3").map(it -> cells(view, it, "succeeded").getLast()))
        .containsExactly("13/16", "13/16", "16/16");
  }
}
