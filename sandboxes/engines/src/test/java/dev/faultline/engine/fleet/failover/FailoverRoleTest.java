package dev.faultline.engine.fleet.failover;

import static dev.faultline.engine.fleet.FleetRuns.cells;
import static dev.faultline.engine.fleet.FleetRuns.view;
import static dev.faultline.engine.fleet.FleetRuns.violations;
import static dev.faultline.engine.fleet.FleetRuns.with;
import static dev.faultline.sim.kit.PlanBuilder.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.fleet.api.FailoverPolicy;
import dev.faultline.sim.Fault;
import dev.faultline.sim.View;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverRoleTest {

  /// The reference with one variation, which all but `site-margin` make wrong.
  private static final class VariedFailoverPolicy implements FailoverPolicy {
    private final String variation;
    private final FailoverPolicy delegate = new PlainFailoverPolicy();
    private long leaseMicros;

    VariedFailoverPolicy(String variation) {
      this.variation = variation;
    }

    @Override
    public void onStart(long leaseMicros, int maxLag) {
      this.leaseMicros = leaseMicros;
      delegate.onStart(leaseMicros, variation.equals("more-lag") ? maxLag + 1 : maxLag);
    }

    @Override
    public boolean grantLease(String site, long lastOrder, long nowMicros) {
      long clockMicros =
          switch (variation) {
            case "no-margin", "site-margin" -> nowMicros * 5 / 4;
            case "half-margin" -> nowMicros * 9 / 8;
            case "slow-witness" -> nowMicros / 2;
            default -> nowMicros;
          };
      return !variation.equals("refuses") && delegate.grantLease(site, lastOrder, clockMicros);
    }

    @Override
    public void onLease(long requestedMicros, long nowMicros) {
      long startMicros =
          switch (variation) {
            case "from-arrival" -> nowMicros;
            case "site-margin" -> requestedMicros - leaseMicros / 5;
            case "short-lease" -> requestedMicros - leaseMicros / 2;
            default -> requestedMicros;
          };
      delegate.onLease(startMicros, nowMicros);
    }

    @Override
    public boolean mayWrite(long nowMicros) {
      return variation.equals("always") || delegate.mayWrite(nowMicros);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "failover-calm, always, failover-one-primary",
    "failover-calm, refuses, failover-renews",
    "failover-outage, slow-witness, failover-rto",
    "failover-outage, short-lease, failover-accepts",
    "failover-late, from-arrival, failover-one-primary",
    "failover-drift, no-margin, failover-one-primary",
    "failover-drift, half-margin, failover-one-primary",
    "failover-lag, more-lag, failover-rpo"
  })
  void monitorRejectsAFlaw(String family, String flaw, String property) {
    assertThat(violations("failover", family, () -> new VariedFailoverPolicy(flaw)))
        .contains(property);
  }

  @ParameterizedTest
  @CsvSource({
    "failover-drift, site-margin",
    "failover-outage, no-margin",
    "failover-late, no-margin"
  })
  void marginMayBeOnEitherSideAndIsNeededOnlyWithDrift(String family, String variation) {
    assertThat(violations("failover", family, () -> new VariedFailoverPolicy(variation))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"failover-cold, 3, 30 s", "failover-active, 0, 20 s"})
  void dataLossAndOutageMatchLesson(String preset, String lost, String outage) {
    View view = view(preset, plan -> plan);

    assertThat(cells(view, "s2", "lost")).containsExactly(lost);
    assertThat(cells(view, "s2", "outage")).containsExactly(outage);
  }

  @Test
  void activeSitesLoseAnOrderWhoseCopyIsDropped() {
    Fault lost = new Fault.Lose("OrderSnapshot", 1, 2, 6);

    assertThat(cells(view("failover-active", plan -> with(plan, lost)), "s2", "lost"))
        .containsExactly("1");
  }

  @Test
  void slowPrimaryKeepsTheLeaseAndRefusesOrdersUntilItIsStopped() {
    View slow = view("failover-slow", plan -> plan);
    View stopped = view("failover-slow", plan -> with(plan, new Fault.Kill(1, 29 * SECOND)));

    assertThat(cells(slow, "w1", "primary")).containsExactly("s1");
    assertThat(cells(slow, "s1", "orders")).endsWith("5");
    assertThat(cells(stopped, "w1", "primary")).containsExactly("s1", "s2");
    assertThat(cells(stopped, "s2", "outage")).isNotEmpty();
  }
}
