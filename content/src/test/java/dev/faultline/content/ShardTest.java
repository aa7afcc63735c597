package dev.faultline.content;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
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
    assertThat(new Shard(1, 2).select(COSTS, it -> it)).containsExactly(1L, 2L, 3L);
  }
}
