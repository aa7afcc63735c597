package dev.faultline.sim.kit;

import dev.faultline.sim.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Generates the steps add, use, remove, use and add again for configurable items such as routes,
/// roles or sessions. They expose a cache or an index that a removal leaves behind, a removal that
/// takes too much with it, and code that assumes at least one item.
///
/// @param add called only for an item that is absent
/// @param use called for present and absent items
/// @param remove called only for an item that is present
public record Lifecycle<T>(Consumer<T> add, Consumer<T> use, Consumer<T> remove) {

  /// Adds all `items`, removes them in random order until none is left, and adds one again. Each
  /// change is followed by a use of its item, and each removal also by a use of another item.
  ///
  /// @param items distinct, and not empty
  public void run(SeededRandom random, List<T> items) {
    for (T item : items) {
      if (random.oneIn(3)) {
        use.accept(item); // A strategy may cache that the item is absent.
      }
      add.andThen(use).accept(item);
    }
    List<T> present = new ArrayList<>(items);
    while (!present.isEmpty()) {
      remove.andThen(use).accept(present.remove(random.index(present.size())));
      if (!present.isEmpty()) {
        use.accept(random.pick(present));
      }
    }
    add.accept(random.pick(items));
    items.forEach(use);
  }
}
