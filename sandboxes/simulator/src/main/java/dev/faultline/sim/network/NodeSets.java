package dev.faultline.sim.network;

import dev.faultline.sim.SeededRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Sets of up to 64 node indices, as bit masks.
public final class NodeSets {
  private NodeSets() {}

  public static long of(Collection<Integer> nodes) {
    long set = 0;
    for (int node : nodes) {
      set |= 1L << node;
    }
    return set;
  }

  /// The nodes below `count`, which is at least 1.
  public static long first(int count) {
    return -1L >>> (Long.SIZE - count);
  }

  public static boolean has(long set, int node) {
    return (set >>> node & 1) != 0;
  }

  /// The members in ascending order.
  public static List<Integer> list(long set) {
    List<Integer> nodes = new ArrayList<>(Long.bitCount(set));
    for (long rest = set; rest != 0; rest &= rest - 1) {
      nodes.add(Long.numberOfTrailingZeros(rest));
    }
    return nodes;
  }

  /// `count` random members, or all if there are fewer.
  public static long sample(long set, int count, SeededRandom random) {
    long sample = 0;
    for (int i = 0; i < count && sample != set; i++) {
      sample |= 1L << random.pick(list(set & ~sample));
    }
    return sample;
  }

  /// `set` with random members of `pool`, until it has `size` nodes or all of them.
  public static long extend(long set, long pool, int size, SeededRandom random) {
    return set | sample(pool & ~set, size - Long.bitCount(set), random);
  }
}
