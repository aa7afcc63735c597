package dev.faultline.custom.spec;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// Generators of the inputs that expose classic bugs, for workloads and scripts. Pass on the
/// `random` that your generator or script receives.
public interface Inputs {
  /// A string that a careless comparison confuses with `text`: a prefix, an extension, another case
  /// or URL scheme, added white space, the same hash code, or an empty string. In the fuzzer it can
  /// also be a string constant of the learner's code, alone or joined to `text`.
  ///
  /// @param text of at most 100 characters; the result has at most 16 more
  /// @param isAllowed the strings that your task allows. If it allows none, the result is `text`.
  String nearMiss(RandomGenerator random, String text, Predicate<String> isAllowed);

  /// A number in `[min, max]`: one of these ends, 0, or a number next to the edge of an integer
  /// type, such as 128 or `Integer.MAX_VALUE`.
  long edgeNumber(RandomGenerator random, long min, long max);

  /// The times of one event at 0, of `count - 1` before a time limit, and of `count` after it. They
  /// tell a sliding window from a fixed one.
  ///
  /// @param marginMillis the least distance from the limit; from 1 to less than half of the limit
  /// @param count from 1 to 100
  List<Long> bursts(RandomGenerator random, long limitMillis, long marginMillis, int count);

  /// The times of `count` events from 0, each less than the limit after the previous one. They tell
  /// a limit that each use renews from one that it does not. The parameters are as in [#bursts].
  List<Long> repeats(RandomGenerator random, long limitMillis, long marginMillis, int count);

  /// Adds all `items`, removes them in random order until none is left, and adds one again, with
  /// uses of present and absent items in between.
  ///
  /// @param items from 1 to 20 distinct ones
  <T> void lifecycle(
      RandomGenerator random, List<T> items, Consumer<T> add, Consumer<T> use, Consumer<T> remove);
}
