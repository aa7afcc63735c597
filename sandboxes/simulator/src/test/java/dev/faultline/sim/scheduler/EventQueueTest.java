package dev.faultline.sim.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.SeededRandom;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventQueueTest {

  private record Expected(long micros, int order) {}

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.5, 1})
  void entriesComeByTimeAndThenByInsertion(double appendedRatio) {
    SeededRandom random = SeededRandom.stream(1, RandomStreamName.of("queue"));
    EventQueue queue = new EventQueue();
    PriorityQueue<Expected> model =
        new PriorityQueue<>(
            Comparator.comparingLong(Expected::micros).thenComparingInt(Expected::order));

    for (int i = 0; i < 20_000; i++) {
      if (model.isEmpty() || random.chance(0.52)) {
        // Mostly ascending, so that the ring buffer grows, wraps around and rejects some entries.
        long micros = random.chance(0.7) ? i / 3 : random.between(0, i / 3 + 1);
        if (random.chance(appendedRatio)) {
          queue.append(micros, i);
        } else {
          queue.add(micros, i);
        }
        model.add(new Expected(micros, i));
      } else {
        Expected expected = model.remove();
        assertThat(queue.timeMicros()).isEqualTo(expected.micros());
        assertThat(queue.take()).isEqualTo(expected.order());
      }
    }

    while (!model.isEmpty()) {
      assertThat(queue.take()).isEqualTo(model.remove().order());
    }
    assertThat(queue.isEmpty()).isTrue();
  }

  @Test
  void appendedEntriesCanBeRemoved() {
    EventQueue queue = new EventQueue();
    for (int slot = 0; slot < 200; slot++) {
      queue.append(slot, slot);
    }

    assertThat(queue.removeIf(slot -> slot % 100 == 0)).containsExactly(0L, 100L);
    assertThat(queue.take()).isEqualTo(1);
  }

  @Test
  void timeBeyondTheBoundIsRefused() {
    assertThatThrownBy(() -> new EventQueue().add(1L << 41, 0)).hasMessageContaining("25 days");
    assertThatThrownBy(() -> new EventQueue().add(-1, 0)).hasMessageContaining("25 days");
  }
}
