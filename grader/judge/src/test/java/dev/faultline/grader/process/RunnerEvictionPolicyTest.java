package dev.faultline.grader.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Plays classes against a cache of 50 runners.
class RunnerEvictionPolicyTest {

  private static final int CAPACITY = 50;

  private final RunnerEvictionPolicy policy = new RunnerEvictionPolicy();
  private final List<UUID> owners = new ArrayList<>();

  /// The longer the wait, the more strictly learners take turns.
  @ParameterizedTest
  @ValueSource(ints = {0, 30, 300})
  void classTwiceTooLargeGetsAlmostHalfOfItsRunners(int waitSeconds) {
    hitRatio(1, 2 * CAPACITY, 2, waitSeconds);

    assertThat(hitRatio(1, 2 * CAPACITY, 40, waitSeconds)).isGreaterThan(0.45);
  }

  @Test
  void nextClassReplacesThePreviousOne() {
    hitRatio(1, CAPACITY, 10, 0);
    hitRatio(2, CAPACITY, 5, 0);

    assertThat(hitRatio(2, CAPACITY, 5, 0)).isOne();
  }

  @Test
  void oneTimeVisitorsReplaceNoRunner() {
    hitRatio(1, CAPACITY, 3, 0);
    for (int i = 0; i < 1_000; i++) {
      serve(new UUID(2, i));
    }

    assertThat(hitRatio(1, CAPACITY, 1, 0)).isOne();
  }

  private double hitRatio(int course, int learners, int jobsEach, int waitSeconds) {
    Random random = new Random(course + jobsEach);
    TreeMap<Double, UUID> due = new TreeMap<>();
    for (int i = 0; i < learners; i++) {
      due.put(random.nextDouble(30), new UUID(course, i));
    }
    int hits = 0;
    for (int job = 0; job < learners * jobsEach; job++) {
      Map.Entry<Double, UUID> next = due.pollFirstEntry();
      hits += serve(next.getValue()) ? 1 : 0;
      due.put(next.getKey() + waitSeconds + random.nextDouble(10, 50), next.getValue());
    }
    return (double) hits / (learners * jobsEach);
  }

  private boolean serve(UUID learner) {
    boolean isHit = owners.remove(learner);
    policy.recordJob(learner);
    if (owners.size() == CAPACITY) {
      policy.victim(owners, learner).ifPresent(owners::remove);
    }
    if (owners.size() < CAPACITY) {
      owners.add(learner);
    }
    return isHit;
  }
}
