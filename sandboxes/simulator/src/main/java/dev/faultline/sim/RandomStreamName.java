package dev.faultline.sim;

/// The name of a random stream, with its precomputed hash.
///
/// @param hash FNV-1a over the characters; it seeds the stream
public record RandomStreamName(String name, long hash) {

  /// The name `name`.
  public static RandomStreamName of(String name) {
    return new RandomStreamName(name, hashOf(name));
  }

  /// A 64-bit hash that is the same in every process.
  public static long hashOf(String text) {
    long hash = 0xCBF29CE484222325L;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * 0x100000001B3L;
    }
    return hash;
  }
}
