package dev.faultline.sim.search.checker;

import java.util.Arrays;

/// A fully encoded value, compared word by word.
final class EncodedStateKey {

  private final long[] words;
  private final int hash;

  /// @param words kept, not copied
  EncodedStateKey(long[] words) {
    this.words = words;
    this.hash = Arrays.hashCode(words);
  }

  /// How many words it has.
  int size() {
    return words.length;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof EncodedStateKey key
        && hash == key.hash
        && Arrays.equals(words, key.words);
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
