package dev.faultline.sim.scheduler;

import java.util.Arrays;

/// A FIFO ring buffer for the entries of an [EventQueue] whose keys ascend.
final class SortedEventRing {

  private long[] keys = new long[16];
  private int[] slots = new int[16];
  private int first;
  private int size;
  private long firstKey = Long.MAX_VALUE;
  private long lastKey;

  boolean isEmpty() {
    return size == 0;
  }

  /// The first key, or `Long.MAX_VALUE` if empty.
  long firstKey() {
    return firstKey;
  }

  /// Puts an entry at the end; false where it would be out of order there.
  boolean offer(long key, int slot) {
    if (size == 0) {
      firstKey = key;
    } else if (key < lastKey) {
      return false;
    } else if (size == keys.length) {
      grow();
    }
    int index = (first + size++) & (keys.length - 1);
    keys[index] = key;
    slots[index] = slot;
    lastKey = key;
    return true;
  }

  /// Takes the first entry's slot; there must be one.
  int take() {
    int slot = slots[first];
    first = (first + 1) & (keys.length - 1);
    firstKey = --size == 0 ? Long.MAX_VALUE : keys[first];
    return slot;
  }

  /// Doubles the capacity, and copies the wrapped entries to follow the old end.
  private void grow() {
    keys = Arrays.copyOf(keys, 2 * size);
    slots = Arrays.copyOf(slots, 2 * size);
    System.arraycopy(keys, 0, keys, size, first);
    System.arraycopy(slots, 0, slots, size, first);
  }
}
