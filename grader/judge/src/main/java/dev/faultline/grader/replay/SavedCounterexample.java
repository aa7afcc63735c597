package dev.faultline.grader.replay;

import java.util.Optional;
import java.util.OptionalLong;

/// Identifies a run in which a wrong strategy fails.
///
/// @param seed of the scenario or fuzzing session; empty for an exhaustive search
public record SavedCounterexample(String family, OptionalLong seed) {

  /// The inverse of [#format]; empty if `text` is malformed.
  public static Optional<SavedCounterexample> parse(String text) {
    String[] words = text.split(" ", 2);
    try {
      OptionalLong seed =
          words.length == 1 ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(words[1]));
      return Optional.of(new SavedCounterexample(words[0], seed));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }

  public String format() {
    return seed.isPresent() ? family + " " + seed.getAsLong() : family;
  }
}
