package dev.faultline.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The order in which the copy of a map iterates: that of its keys as [Values#render] writes them.
final class KeyOrder {

  private KeyOrder() {}

  /// @param text of the key; null for a number, whose place is known without
  /// @param place of a number among all numbers
  private record Keyed(
      @Nullable String text, long place, @Nullable Object key, @Nullable Object value) {

    static Keyed of(Map.Entry<?, ?> entry) {
      Object key = entry.getKey();
      return key instanceof Integer number && number >= 0
          ? new Keyed(null, placeOf(number), key, entry.getValue())
          : new Keyed(Values.render(key), 0, key, entry.getValue());
    }

    int compare(Keyed other) {
      return text == null && other.text == null
          ? Long.compare(place, other.place)
          : written().compareTo(other.written());
    }

    private String written() {
      return text == null ? Values.render(key) : text;
    }
  }

  /// Each key of `map` in this order, and behind it its value.
  static @Nullable Object[] flat(Map<?, ?> map) {
    List<Keyed> entries = new ArrayList<>();
    Keyed before = null;
    boolean isInOrder = true;
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      Values.checkSize(entries.size());
      Keyed next = Keyed.of(entry);
      entries.add(next);
      isInOrder = isInOrder && (before == null || before.compare(next) <= 0);
      before = next;
    }
    if (!isInOrder) {
      entries.sort(Keyed::compare);
    }
    @Nullable Object[] flat = new Object[2 * entries.size()];
    for (int i = 0; i < flat.length; i += 2) {
      Keyed entry = entries.get(i / 2);
      flat[i] = entry.key();
      flat[i + 1] = entry.value();
    }
    return flat;
  }

  /// Its digits, filled up with zeros to eleven; of 1, 10 and 100 the shortest comes first.
  private static long placeOf(int number) {
    long filled = number;
    int zeros = 0;
    for (; filled > 0 && filled < 10_000_000_000L; zeros++) {
      filled *= 10;
    }
    return filled - zeros;
  }
}
