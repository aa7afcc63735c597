package dev.faultline.sim.value;

import java.util.Arrays;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Reads a map without creating its views. A map caches them, so a strategy would be charged less
/// after the simulator had read it. Metered iterators are also slow.
final class MapEntries implements BiConsumer<@Nullable Object, @Nullable Object> {

  private @Nullable Object[] flat = new Object[8];
  private int size;
  private boolean isClosed;

  private MapEntries() {}

  /// A new array of the alternating keys and values of `map`.
  static @Nullable Object[] of(Map<?, ?> map) {
    MapEntries entries = new MapEntries();
    try {
      map.forEach(entries);
    } finally {
      entries.isClosed = true; // A strategy's own map may retain this consumer.
    }
    return Arrays.copyOf(entries.flat, entries.size);
  }

  @Override
  public void accept(@Nullable Object key, @Nullable Object value) {
    if (isClosed) {
      return;
    }
    PayloadValues.checkSize(size / 2);
    if (size == flat.length) {
      flat = Arrays.copyOf(flat, 2 * size);
    }
    flat[size++] = key;
    flat[size++] = value;
  }
}
