package dev.faultline.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardTest {
  private static final List<Long> COSTS = List.of(1L, 6L, 0L, 2L, 3L);

  @Test
  void everyCaseIsInExactlyOneShard() {
    for (int count = 1; count <= 7; count++) {
      List<Long> all = new ArrayList<>();
      for (int index = 0; index < count; index++) {
        all.addAll(new Shard(index, count).select(COSTS, it -> it));
      }
      assertThat(all).containsExactlyInAnyOrderElementsOf(COSTS);
    }
  }

  @Test
  void shardsGetSimilarWork() {
    // Dealing these in turn, sorted or not, or placing cheap ones first, gives unequal totals.
    List<Long> costs = List.of(1L, 2L, 9L, 1L, 3L, 4L, 2L, 5L);

    assertThat(IntStream.range(0, 3).mapToLong(index -> work(new Shard(index, 3), costs)))
        .containsExactly(9L, 9L, 9L);
  }

  private static long work(Shard shard, List<Long> costs) {
    return shard.select(costs, it -> it).stream().mapToLong(it -> it).sum();
  }
}
