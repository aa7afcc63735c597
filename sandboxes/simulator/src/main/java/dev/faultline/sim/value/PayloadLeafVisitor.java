package dev.faultline.sim.value;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Visits every leaf of a value, at any depth of records, optionals and collections. Pass it only
/// the simulator's copies, so that no code of a strategy is called.
public abstract class PayloadLeafVisitor extends PayloadFieldVisitor {

  private @Nullable RecordAccessor last;

  /// Visits a string, a boxed number or boolean, an enum constant, an array, or null.
  protected abstract void leaf(@Nullable Object value);

  @Override
  @SuppressWarnings("IfChainToSwitch") // a pattern switch goes through invokedynamic
  public void value(@Nullable Object value) {
    if (value instanceof Record) {
      last = last != null && last.matches(value) ? last : RecordAccessor.of(value.getClass());
      last.read(value, this);
    } else if (value instanceof String || value instanceof Number) {
      leaf(value); // the common case; interface checks are slower
    } else if (value instanceof Optional<?> optional) {
      value(optional.orElse(null));
    } else if (value instanceof List<?> list) {
      list.forEach(this::value);
    } else if (value instanceof Map<?, ?> map) {
      for (Object keyOrValue : MapEntries.of(map)) {
        value(keyOrValue);
      }
    } else if (value instanceof Set<?> set) {
      for (Object element : PayloadValues.elements(set)) {
        value(element);
      }
    } else {
      leaf(value);
    }
  }
}
