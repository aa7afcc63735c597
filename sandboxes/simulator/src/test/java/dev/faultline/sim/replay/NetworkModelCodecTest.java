package dev.faultline.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.PctSchedule;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RecordedRandomDraws;
import dev.faultline.sim.RecordedRandomDraws.Delivery;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A replay tells monitors about the same network as the run that it was recorded from.
class NetworkModelCodecTest {

  private static final NetworkModel STEADY = NetworkModel.calm(100, 100);

  @Test
  void decodedReplayHasTheNetworkOfItsPlan() {
    NetworkModel lossy =
        new NetworkModel(100, 900, 0.1, 0.2, 0.3, 0.4, 9_000, new PctSchedule(2, 5, 70));

    for (NetworkModel network : List.of(lossy, NetworkModel.calm(100, 900), STEADY)) {
      assertThat(decoded(network).network()).isEqualTo(network);
    }
  }

  @Test
  void storedReplayWithoutAModelIsNotFaultFreeIfAMessageMetAFault() {
    List<Delivery> faults =
        List.of(
            new Delivery(0, 100, true, false, Delivery.NO_DUPLICATE),
            new Delivery(0, 5_000, false, true, Delivery.NO_DUPLICATE),
            new Delivery(0, 100, false, false, 300));

    for (Delivery fault : faults) {
      assertThat(decoded(STEADY, fault).isFaultFree(Long.MAX_VALUE)).as("%s", fault).isFalse();
    }
  }

  @Test
  void storedReplayWithoutAModelStaysFaultFreeIfDelaysOnlyVary() {
    assertThat(decoded(STEADY, Delivery.ordinary(0, 700)).network()).isEqualTo(STEADY);
  }

  @Test
  void modelWithEndlessPriorityChangesIsRejected() {
    NetworkModel forged = STEADY.with(new PctSchedule(Integer.MAX_VALUE, 1, 1));

    assertThatThrownBy(() -> decoded(forged)).isInstanceOf(IllegalArgumentException.class);
  }

  private static FaultPlan decoded(NetworkModel network, Delivery... deliveries) {
    Plan plan = new Plan(List.of(2), List.of(), new FaultPlan(network, List.of(), 1_000, 2_000));
    RecordedRandomDraws draws =
        new RecordedRandomDraws(Map.of(1, List.of(deliveries)), Map.of(), Map.of());
    return ReplayableRun.decode(new ReplayableRun("r", "f", plan, draws).encode()).plan().faults();
  }
}
