package dev.faultline.sim.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MapKeyOrderTest {

  @Test
  void mixedKeysAreSortedByRenderedText() {
    List<Object> keys =
        new ArrayList<>(List.of(Integer.MAX_VALUE, Integer.MIN_VALUE, -1, 10L, 1.5, "10", true));
    for (long power = 1; power <= Integer.MAX_VALUE; power *= 10) {
      for (int near = -1; near <= 1; near++) {
        keys.add((int) power + near);
        keys.add(2 * (int) power + near);
      }
    }
    Random random = new Random(22);

    for (int round = 0; round < 1_000; round++) {
      Collections.shuffle(keys, random);
      Map<Object, Integer> map = new LinkedHashMap<>();
      keys.subList(0, round % keys.size()).forEach(key -> map.put(key, map.size()));

      Map<Object, Integer> copy = PayloadValues.copy(map);

      assertThat(copy).isEqualTo(map);
      assertThat(List.copyOf(copy.keySet()))
          .isEqualTo(
              map.keySet().stream().sorted(Comparator.comparing(PayloadValues::render)).toList());
    }
  }
}
