package dev.faultline.sim.metering;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

/// Tests the estimated sizes of object graphs.
class ObjectSizeEstimatorTest {

  /// Twelve bytes of header and four of a reference.
  private static final class Link {
    private Link next = this;

    @Override
    public int hashCode() {
      throw new AssertionError("a learner's method was called");
    }

    @Override
    public boolean equals(Object other) {
      throw new AssertionError("a learner's method was called");
    }
  }

  @Test
  void arraySizeIncludesElements() {
    assertThat(ObjectSizeEstimator.estimate(new long[100])).isEqualTo(816);
    assertThat(ObjectSizeEstimator.estimate(new byte[4][64])).isEqualTo(32 + 4 * 80);
  }

  @Test
  void sharedObjectCountsOnce() {
    long[] shared = new long[100];

    assertThat(ObjectSizeEstimator.estimate(new Object[] {shared, shared})).isEqualTo(24 + 816);
  }

  @Test
  void longCycleIsMeasuredWithoutCallingLearnerMethods() {
    Link ring = new Link();
    for (int i = 1; i < 5_000; i++) {
      Link link = new Link();
      link.next = ring.next;
      ring.next = link;
    }

    assertThat(ObjectSizeEstimator.estimate(ring)).isEqualTo(5_000 * 16);
  }

  @Test
  void lambdaCapturesAreCounted() {
    int[] hidden = new int[1_000];
    IntSupplier lambda = () -> hidden[0];

    assertThat(ObjectSizeEstimator.estimate(lambda)).isEqualTo(16 + 4_016);
  }

  @Test
  void mapOfTheJdkIsEstimatedByItsEntries() {
    Map<Long, Integer> counts = new LinkedHashMap<>();
    for (long key = 1_000; key < 2_000; key++) {
      counts.put(key, 1);
    }

    assertThat(ObjectSizeEstimator.estimate(counts)).isEqualTo(16 + 1_000 * 64);
  }
}
