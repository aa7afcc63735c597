package dev.faultline.sim.value;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Creates the collections that the simulator passes to strategies. In a runner they are metered
/// ones, so that what a strategy does with them is charged like everything else.
public interface CollectionFactory {

  /// Creates the JDK's own collections.
  CollectionFactory PLAIN =
      new CollectionFactory() {
        @Override
        public List<?> list(@Nullable Object[] elements) {
          return Collections.unmodifiableList(Arrays.asList(elements));
        }

        @Override
        public Map<?, ?> map(@Nullable Object[] keysAndValues) {
          Map<Object, Object> map = new LinkedHashMap<>();
          for (int i = 0; i < keysAndValues.length; i += 2) {
            map.put(keysAndValues[i], keysAndValues[i + 1]);
          }
          return Collections.unmodifiableMap(map);
        }
      };

  /// The package prefix of the metered JDK's collections, with a trailing dot.
  String METERED_PREFIX = "dev.faultline.shadow.";

  /// An unmodifiable list that takes ownership of `elements`.
  List<?> list(@Nullable Object[] elements);

  /// An unmodifiable map of these entries, in their order.
  ///
  /// @param keysAndValues alternating keys and values
  Map<?, ?> map(@Nullable Object[] keysAndValues);

  /// An unmodifiable set of `elements`, in their order.
  default Set<?> set(@Nullable Object[] elements) {
    return Collections.unmodifiableSet(new LinkedHashSet<>(Arrays.asList(elements)));
  }
}
