package dev.faultline.sim.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TargetFaultScheduleTest {

  private static final TrafficScript SCRIPT =
      TrafficScript.read("slow.0.90.0.99_slow.1.10.2.1_errors.1.50.0.99_slow.1.3.1.4");

  @Test
  void worstActiveFaultAppliesWithExclusiveEnd() {
    TargetFaultSchedule slow = SCRIPT.affliction(QueueingStationHealth.SLOW, 1);

    assertThat(
            LongStream.of(999, 1_000, 2_000, 2_999, 3_000, 4_999, 5_000).mapToInt(slow::amountAt))
        .containsExactly(0, 3, 10, 10, 3, 3, 0);
  }

  @Test
  void targetWithoutMatchingFaultsIsUnaffected() {
    assertThat(SCRIPT.affliction(QueueingStationHealth.ERRORS, 0).amountAt(2_000)).isZero();
  }
}
