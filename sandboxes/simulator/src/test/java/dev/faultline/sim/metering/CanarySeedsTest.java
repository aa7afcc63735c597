package dev.faultline.sim.metering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.SeededRandom;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CanarySeedsTest {

  @Test
  void canarySeedsAreRecognized() {
    SplittableRandom random = new SplittableRandom(5);

    for (int i = 0; i < 10_000; i++) {
      assertThat(CanarySeeds.isCanary(CanarySeeds.seed(random))).isTrue();
      assertThat(CanarySeeds.isCanary(random.nextLong())).isFalse();
    }
  }

  @Test
  void canarySeedsDiffer() {
    SplittableRandom random = new SplittableRandom(5);

    assertThat(CanarySeeds.seed(random)).isNotEqualTo(CanarySeeds.seed(random));
  }

  @Test
  void mixingCanBeUndone() {
    SplittableRandom random = new SplittableRandom(7);

    for (int i = 0; i < 10_000; i++) {
      long number = random.nextLong();
      assertThat(SeededRandom.unmix(SeededRandom.mix(number))).isEqualTo(number);
    }
  }
}
