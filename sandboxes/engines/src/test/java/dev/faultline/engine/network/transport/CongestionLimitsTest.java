package dev.faultline.engine.network.transport;

import static dev.faultline.sim.kit.PlanBuilder.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.network.api.CongestionControl;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The limits of the monitor leave a margin for standard algorithms. With `-Dcc.seeds=500`, this
/// test makes the measurement of `src/test/README.md`.
class CongestionLimitsTest {

  private static final int SEEDS = Integer.getInteger("cc.seeds", 3);

  @ParameterizedTest
  @ValueSource(
      strings = {"cc-short", "cc-long", "cc-bandwidth", "cc-bursts", "cc-outage", "cc-shared"})
  void standardAlgorithmsStayInsideTheLimits(String family) {
    List<Supplier<CongestionControl>> algorithms =
        List.of(PlainCongestionControl::new, () -> new AimdControl(1, 0.5, 2), CubicControl::new);
    double time = 0;
    double overflow = 0;
    int share = 100;
    for (int seed = 0; seed < SEEDS; seed++) {
      Plan plan = Engines.named("network").plan("congestion-control", family, seed);
      long baselineMillis = run(plan, new NewRenoBaseline()).elapsedMillis();
      assertThat(run(plan, new UncheckedWindow(new PlainCongestionControl())).elapsedMillis())
          .as("the reference takes exactly as long as the baseline")
          .isEqualTo(baselineMillis);
      for (Supplier<CongestionControl> algorithm : algorithms) {
        SimulatedDownload download = run(plan, new UncheckedWindow(algorithm.get()));
        double millis = download.elapsedMillis() - 2.0 * download.rttMillis();
        time = Math.max(time, millis / baselineMillis);
        overflow = Math.max(overflow, 100.0 * download.overflows() / download.size());
        share = download.hasCompetitor() ? Math.min(share, download.competitorPercent()) : share;
      }
    }
    System.out.printf(
        "%s: time %.2f, overflow %.1f%%, share %d%%%n", family, time, overflow, share);

    assertThat(time).isLessThan(family.equals("cc-shared") ? 1.6 : 1.2);
    assertThat(overflow).isLessThan(6.5);
    assertThat(share).isGreaterThan(24);
  }

  private static SimulatedDownload run(Plan plan, SenderWindow control) {
    Deque<Operation> operations = new ArrayDeque<>(plan.operations());
    TransportCommand first = TransportCommand.CODEC.parse(operations.remove().what());
    SimulatedDownload download =
        new SimulatedDownload((TransportCommand.Download) first, control, 0);
    // Families put their operations at whole round-trip times.
    for (long now = 0; !download.isFinished(); now += download.rttMillis() * MILLI) {
      download.runUntil(now);
      while (!operations.isEmpty() && operations.element().atMicros() <= now) {
        download.apply(TransportCommand.CODEC.parse(operations.remove().what()));
      }
    }
    return download;
  }
}
