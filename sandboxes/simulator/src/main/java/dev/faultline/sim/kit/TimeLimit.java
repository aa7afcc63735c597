package dev.faultline.sim.kit;

import dev.faultline.sim.SeededRandom;
import java.util.ArrayList;
import java.util.List;

/// A time limit of a task, such as a TTL or a window, which generates times on both sides of it.
/// All times count from the moment at which the limit starts, and are in the unit of `length`.
///
/// @param margin how far the generated times stay from the limit: the task's tolerance, plus the
///   time that a request may take to arrive. At least 1, and less than half of `length`.
public record TimeLimit(long length, long margin) {
  public TimeLimit {
    if (margin < 1 || margin >= length - margin) {
      throw new IllegalArgumentException(
          "a margin of %d does not suit a limit of %d; use 1 to less than half of it"
              .formatted(margin, length));
    }
  }

  /// A time in the second half of the limit, most often close to its end.
  public long before(SeededRandom random) {
    return length - random.scaled(margin, length / 2);
  }

  /// A time of up to twice the limit, most often just after it.
  public long after(SeededRandom random) {
    return length + random.scaled(margin, length);
  }

  /// A time [#before] or [#after] the limit.
  public long around(SeededRandom random) {
    return random.nextBoolean() ? before(random) : after(random);
  }

  /// The times of one event at 0, a burst of `count - 1` before the limit, and a burst of `count`
  /// after it, less than one limit later. A fixed window that allows `count` events allows all of
  /// them, and so does a table that drops an entry when its oldest event expires.
  public List<Long> bursts(SeededRandom random, int count) {
    long first = before(random);
    long second = Math.max(length + margin, Math.min(after(random), first + length / 2));
    List<Long> times = new ArrayList<>(List.of(0L));
    for (int i = 1; i < 2 * count; i++) {
      times.add(i < count ? first : second);
    }
    return List.copyOf(times);
  }

  /// The times of `count` events, each [#before] the limit as counted from the previous one. They
  /// tell a limit that each use renews from one that it does not.
  public List<Long> repeats(SeededRandom random, int count) {
    List<Long> times = new ArrayList<>();
    for (long time = 0; times.size() < count; time += before(random)) {
      times.add(time);
    }
    return List.copyOf(times);
  }
}
