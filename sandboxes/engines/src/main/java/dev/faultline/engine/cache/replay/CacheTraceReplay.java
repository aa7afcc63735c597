package dev.faultline.engine.cache.replay;

import dev.faultline.engine.cache.policy.BuiltInCachePolicy;
import dev.faultline.engine.cache.policy.CacheAccessSequence;
import dev.faultline.engine.cache.policy.CachePolicy;
import java.util.Arrays;

/// Replays an access trace through a cache.
public final class CacheTraceReplay {

  /// The number of capacities at which policies are compared.
  public static final int SIZES = 20;

  /// The number of trace segments in which hits are counted.
  public static final int PARTS = 25;

  private CacheTraceReplay() {}

  /// The number of hits, starting from an empty cache.
  public static int hits(CacheAccessSequence accesses, BuiltInCachePolicy policy, int capacity) {
    return hits(accesses, policy.cache(accesses, capacity));
  }

  /// The number of hits.
  ///
  /// @param cache an unused cache
  public static int hits(CacheAccessSequence accesses, CachePolicy cache) {
    int hits = 0;
    for (int i = 0; i < accesses.length(); i++) {
      if (cache.access(accesses.key(i))) {
        hits++;
      }
    }
    return hits;
  }

  /// The hits in each of `parts` nearly equal segments of a trace.
  ///
  /// @param cache an unused cache
  public static int[] hits(CacheAccessSequence accesses, CachePolicy cache, int parts) {
    int[] hits = new int[parts];
    int from = 0;
    for (int part = 0; part < parts; part++) {
      int to = end(accesses, part, parts);
      int found = 0;
      for (int i = from; i < to; i++) {
        if (cache.access(accesses.key(i))) {
          found++;
        }
      }
      hits[part] = found;
      from = to;
    }
    return hits;
  }

  /// The exclusive end index of segment `part` of `parts`.
  public static int end(CacheAccessSequence accesses, int part, int parts) {
    return (int) ((long) accesses.length() * (part + 1) / parts);
  }

  /// Geometrically spaced capacities, from a thousandth of the distinct keys to all of them.
  ///
  /// @param count the number of capacities, 2 or more; fewer are returned if there are few keys
  public static int[] capacities(CacheAccessSequence accesses, int count) {
    int max = Math.max(1, accesses.distinct());
    double min = Math.max(1, max / 1000.0);
    double ratio = StrictMath.pow(max / min, 1.0 / (count - 1));
    int[] sizes = new int[count];
    double size = min;
    int found = 0;
    for (int i = 0; i < count; i++) {
      int rounded = i == count - 1 ? max : (int) Math.min(max, Math.round(size));
      if (found == 0 || rounded > sizes[found - 1]) {
        sizes[found++] = rounded;
      }
      size *= ratio;
    }
    return Arrays.copyOf(sizes, found);
  }
}
