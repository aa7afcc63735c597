package dev.faultline.sim.value;

import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.metering.NodeStatics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Copies values, as [PayloadValues#copy] specifies. Its members are public for the generated
/// [RecordAccessor]s.
@SuppressWarnings("ReferenceEquality") // The same instance means that nothing was copied.
public final class PayloadCopier {

  private static final int REFERENCE_BYTES = 4;

  private final RecordAccessorCache accessors;
  private long mutableParts;

  public PayloadCopier(RecordAccessorCache accessors) {
    this.accessors = accessors;
  }

  /// The number of mutable parts in all copies so far: arrays, and components that a record's
  /// constructor has replaced.
  public long mutableParts() {
    return mutableParts;
  }

  /// A copy, or `value` itself if it is deeply immutable.
  ///
  /// @param depth how many records and collections are around `value`
  @SuppressWarnings("IfChainToSwitch") // a pattern switch goes through invokedynamic
  public @Nullable Object of(@Nullable Object value, int depth) {
    PayloadValues.checkDepth(depth);
    // Test classes first, because interface checks are much slower.
    if (value == null || value instanceof String || value instanceof Number) {
      return value;
    } else if (value instanceof Record) {
      return ofRecord(accessors.of(value), value, depth);
    } else if (value instanceof Optional<?> optional) {
      Object before = optional.orElse(null);
      Object after = of(before, depth + 1);
      return before == after ? optional : Optional.ofNullable(after);
    } else if (value instanceof byte[] bytes) {
      Meter.array(bytes.length, 1);
      mutableParts++;
      return bytes.clone();
    } else if (value instanceof Boolean || value instanceof Enum) {
      return value;
    } else if (value instanceof List<?> list) {
      return ofList(list, depth);
    } else if (value instanceof Map<?, ?> map) {
      return ofMap(map, depth);
    }
    return value instanceof Set<?> set ? ofSet(set, depth) : value;
  }

  /// A record's constructor received the component `given`, and stored `stored`.
  public void constructed(@Nullable Object given, @Nullable Object stored) {
    if (given != stored) {
      mutableParts++;
    }
  }

  public Object ofRecord(RecordAccessor accessor, Object record, int depth) {
    if (!accessor.isCopied()) {
      return record;
    }
    // A constructor that kept the copy in a static field would share it with the receiver.
    Object statics = NodeStatics.swap(null);
    try {
      return accessor.copy(record, this, depth + 1);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception checked) {
      throw new IllegalArgumentException(
          "the constructor of " + accessor.typeName() + " threw", checked);
    } finally {
      NodeStatics.swap(statics);
    }
  }

  private List<?> ofList(List<?> list, int depth) {
    @Nullable Object[] elements = PayloadValues.elements(list);
    Meter.array(elements.length, REFERENCE_BYTES);
    return PayloadValues.collections().list(ofEach(elements, depth + 1));
  }

  private Map<?, ?> ofMap(Map<?, ?> map, int depth) {
    return PayloadValues.collections().map(ofEach(MapKeyOrder.flat(map), depth + 1));
  }

  private Set<?> ofSet(Set<?> set, int depth) {
    return PayloadValues.collections().set(ofEach(MapKeyOrder.elements(set), depth + 1));
  }

  private @Nullable Object[] ofEach(@Nullable Object[] values, int depth) {
    @Nullable Object[] copies = new Object[values.length];
    RecordAccessor accessor = null;
    for (int i = 0; i < values.length; i++) {
      Object value = values[i];
      if (value instanceof Record) {
        PayloadValues.checkDepth(depth);
        accessor = accessor != null && accessor.matches(value) ? accessor : accessors.of(value);
        copies[i] = accessor.isCopied() ? ofRecord(accessor, value, depth) : value;
      } else {
        copies[i] = of(value, depth);
      }
    }
    return copies;
  }
}
