package dev.faultline.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.sim.value.PayloadValues;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PayloadCodecTest {
  private final PayloadCodec codec = new PayloadCodec(List.of(Box.class));

  private record Box(@Nullable Object value) implements Payload {}

  @Test
  void copiesAsTheSimulatorDoes() {
    Map<Integer, String> map = new TreeMap<>(Map.of(2, "a", 10, "b", -1, "c"));
    Box box =
        new Box(
            Arrays.asList(
                null,
                true,
                (byte) 1,
                (short) 2,
                'c',
                3,
                4L,
                5f,
                6d,
                "\0ÿ?",
                "断\ud800",
                TimeUnit.DAYS,
                Optional.empty(),
                Optional.of(new NodeId(1)),
                new TreeSet<>(map.keySet()),
                map));

    assertThat(copy(box)).isEqualTo(box).hasToString(PayloadValues.copy(box).toString());
    assertThat((List<?>) copy(box).value()).isUnmodifiable();
    assertThat((Map<?, ?>) copy(new Box(map)).value()).isUnmodifiable();
    assertThat(copy(new Box(new byte[] {1, -1})).value()).isEqualTo(new byte[] {1, -1});
  }

  @Test
  void copiesMoreThanTheSimulatorPermits() {
    Box large = new Box(Collections.nCopies(PayloadValues.MAX_PARTS + 1, 1));

    assertThat(copy(large)).isEqualTo(large);
  }

  @Test
  void namesATypeThatIsNoPayload() {
    assertThatThrownBy(() -> copy(new Box(new ArrayDeque<>())))
        .hasMessageContaining("java.util.ArrayDeque");
  }

  @Test
  void namesARecordWhoseComponentsHaveChanged() {
    PayloadCodec.Encoded encoded = codec.encode(new Box(1));
    encoded.bytes()[1 + Integer.BYTES]++;

    assertThatThrownBy(() -> codec.decode(encoded))
        .hasMessageContainingAll("Box has changed", "--fresh");
  }

  private Box copy(Box box) {
    return (Box) codec.decode(codec.encode(box));
  }
}
