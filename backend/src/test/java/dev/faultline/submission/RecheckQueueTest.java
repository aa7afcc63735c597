package dev.faultline.submission;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecheckQueueTest {

  private static final UUID FAILED = new UUID(1, 0);

  private final RecheckQueue line = new RecheckQueue();

  @Test
  void othersKeepTheirOrderAndPassOneThatIsPutOff() {
    List<UUID> others = IntStream.range(0, 100).mapToObj(i -> new UUID(0, i)).toList();
    line.putOff(new RecheckQueue.Due(FAILED, 0, 0, Duration.ofDays(1)));
    others.forEach(line::add);

    assertThat(Stream.generate(() -> line.take().orElseThrow().submission()).limit(others.size()))
        .containsExactlyElementsOf(others);
    assertThat(line.size()).isOne();
  }

  @Test
  void pauseGrowsWithEachFailure() {
    line.putOff(new RecheckQueue.Due(FAILED, 0, 0, Duration.ofNanos(1)));
    line.putOff(line.take().orElseThrow());

    assertThat(line.take().orElseThrow().nextPause()).isEqualTo(Duration.ofNanos(64));
  }
}
