package dev.faultline.engine.fleet.registry;

import static dev.faultline.engine.fleet.FleetRuns.cells;
import static dev.faultline.engine.fleet.FleetRuns.view;
import static dev.faultline.engine.fleet.FleetRuns.violations;
import static dev.faultline.engine.fleet.FleetRuns.with;
import static dev.faultline.sim.kit.PlanBuilder.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.fleet.api.ServiceRegistry;
import dev.faultline.sim.Fault;
import dev.faultline.sim.View;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryRoleTest {

  /// A registry that has only leases.
  private static final class LeasesOnly implements ServiceRegistry {
    private final Map<String, Long> renewedMicros = new TreeMap<>();
    private final long leaseMicros;

    LeasesOnly(int leaseSeconds) {
      leaseMicros = leaseSeconds * SECOND;
    }

    @Override
    public void onHeartbeat(String instance, int incarnation, long nowMicros) {
      renewedMicros.put(instance, nowMicros);
    }

    @Override
    public void onDeregister(String instance, int incarnation, long nowMicros) {
      renewedMicros.remove(instance);
    }

    @Override
    public List<String> lookup(long nowMicros) {
      renewedMicros.values().removeIf(at -> nowMicros - at > leaseMicros);
      return List.copyOf(renewedMicros.keySet());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "registry-crash, 20, registry-listed",
    "registry-crash, 40, registry-expires",
    "registry-shutdown, 30, registry-deregistered",
    "registry-restart, 30, registry-incarnation",
    "registry-partition, 30, registry-preserves"
  })
  void monitorRejectsAWrongLookup(String family, int leaseSeconds, String property) {
    assertThat(violations("registry", family, () -> new LeasesOnly(leaseSeconds)))
        .contains(property);
  }

  @Test
  void leasesAloneSurviveCrashes() {
    assertThat(violations("registry", "registry-crash", () -> new LeasesOnly(30))).isEmpty();
  }

  @Test
  void isolatedReplicaPreservesItsListButHasNoQuorum() {
    View view = view("registry-zones", plan -> plan);
    assertThat(cells(view, "r1", "lookup")).containsExactly("b1, b2", "b1, b2, b3");
    assertThat(cells(view, "r1", "quorum")).containsExactly("b1, b2");
    assertThat(cells(view, "r3", "lookup")).containsExactly("b1, b2, b3");
    assertThat(cells(view, "r3", "quorum")).containsExactly("503");
    assertThat(view.cells())
        .filteredOn(it -> it.name().equals(View.Cell.ROLE))
        .extracting(it -> view.lanes().get(it.lane()).name() + " " + it.value())
        .containsExactly("r3 role.preserving", "r3 role.node.r");
  }

  @Test
  void selfPreservationAlsoKeepsACrashedInstance() {
    View view = view("registry-zones", plan -> with(plan, new Fault.Kill(3, 4 * SECOND)));

    assertThat(cells(view, "r1", "lookup")).containsExactly("b1, b2, b3", "b2, b3");
  }

  @Test
  void restartedReplicaIsEmptyUntilTheNextHeartbeats() {
    View view = view("registry-zones", plan -> with(plan, new Fault.Crash(0, 34 * SECOND, SECOND)));

    assertThat(cells(view, "r1", "lookup")).containsExactly("[]", "b1, b2, b3");
  }
}
