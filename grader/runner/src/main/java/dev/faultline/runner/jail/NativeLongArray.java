package dev.faultline.runner.jail;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// An array of 64-bit words in native memory, little-endian on both supported architectures.
///
/// They are copied in bulk. Element access would make the JDK create handles, which takes longer
/// than applying the whole jail.
final class NativeLongArray {

  private NativeLongArray() {}

  /// Copies `words` into memory owned by `arena`.
  static MemorySegment of(Arena arena, long... words) {
    MemorySegment heap = MemorySegment.ofArray(words);
    return arena.allocate(heap.byteSize(), Long.BYTES).copyFrom(heap);
  }

  /// The words that `segment` holds now.
  static long[] in(MemorySegment segment) {
    long[] words = new long[Math.toIntExact(segment.byteSize() / Long.BYTES)];
    MemorySegment.ofArray(words).copyFrom(segment);
    return words;
  }
}
