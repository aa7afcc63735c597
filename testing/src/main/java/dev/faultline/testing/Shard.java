package dev.faultline.testing;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/// One of `count` parts of a test's cases; see `.ci/shards.txt`.
public record Shard(int index, int count) {
  /// The part that this JVM runs: all cases, unless `--shard` is given.
  public static final Shard CURRENT =
      new Shard(
          Integer.getInteger("faultline.shardIndex", 0),
          Integer.getInteger("faultline.shardCount", 1));

  /// This shard's part of cases that cost about the same.
  public <T> List<T> select(List<T> cases) {
    return select(cases, _ -> 1);
  }

  /// This shard's cases, in their given order. The most costly remaining case always goes to the
  /// shard with the least work.
  public <T> List<T> select(List<T> cases, ToLongFunction<T> cost) {
    long[] costs = cases.stream().mapToLong(cost).toArray();
    List<Long> work = new ArrayList<>(Collections.nCopies(count, 0L));
    BitSet selected = new BitSet();
    for (int next :
        IntStream.range(0, costs.length)
            .boxed()
            .sorted(Comparator.comparingLong(i -> -costs[i]))
            .toList()) {
      int shard = work.indexOf(Collections.min(work));
      work.set(shard, work.get(shard) + costs[next]);
      selected.set(next, shard == index);
    }
    return selected.stream().mapToObj(cases::get).toList();
  }
}
