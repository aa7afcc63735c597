package dev.faultline.sim;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Copies the components of one record, as [Values#copy] tells.
@SuppressWarnings("ReferenceEquality") // the very same object means that nothing was copied
final class ValueCopy extends ValueSink {

  private static final int REFERENCE_BYTES = 4;

  private final @Nullable Object[] copies;
  private final int depth;
  private int next;
  private boolean isChanged;

  private ValueCopy(int components, int depth) {
    copies = new @Nullable Object[components];
    this.depth = depth;
  }

  /// @param depth how many records and collections are around `value`
  @SuppressWarnings("IfChainToSwitch") // a pattern switch goes through invokedynamic
  static @Nullable Object of(@Nullable Object value, int depth) {
    Values.checkDepth(depth);
    // Classes first: whether something implements an interface takes much longer to find out.
    if (value == null || value instanceof String || value instanceof Number) {
      return value;
    } else if (value instanceof Record) {
      return ofRecord(Shape.of(value.getClass()), value, depth);
    } else if (value instanceof Optional<?> optional) {
      Object before = optional.orElse(null);
      Object after = of(before, depth + 1);
      return before == after ? optional : Optional.ofNullable(after);
    } else if (value instanceof byte[] bytes) {
      Meter.array(bytes.length, 1);
      return bytes.clone();
    } else if (value instanceof Boolean || value instanceof Enum) {
      return value;
    } else if (value instanceof List<?> list) {
      return ofList(list, depth);
    }
    return value instanceof Map<?, ?> map ? ofMap(map, depth) : value;
  }

  /// `record` itself where nothing in it can change.
  static Object ofRecord(Shape shape, Object record, int depth) {
    if (!shape.isCopied()) {
      return record;
    }
    Values.checkDepth(depth + 1);
    ValueCopy components = new ValueCopy(shape.names().size(), depth + 1);
    shape.read(record, components);
    return components.isChanged ? shape.rebuild(components.copies) : record;
  }

  @Override
  public void integer(long value) {
    copies[next++] = value;
  }

  @Override
  public void real(double value) {
    copies[next++] = value;
  }

  @Override
  public void text(@Nullable String value) {
    copies[next++] = value;
  }

  @Override
  public void value(@Nullable Object value) {
    add(value, of(value, depth));
  }

  @Override
  public void record(Shape shape, @Nullable Object value) {
    add(value, value == null ? null : ofRecord(shape, value, depth));
  }

  private void add(@Nullable Object value, @Nullable Object copy) {
    copies[next++] = copy;
    isChanged |= copy != value;
  }

  private static List<?> ofList(List<?> list, int depth) {
    @Nullable Object[] elements = Values.elements(list);
    Meter.array(elements.length, REFERENCE_BYTES);
    return Values.containers().list(ofEach(elements, depth + 1));
  }

  private static @Nullable Object[] ofEach(@Nullable Object[] values, int depth) {
    @Nullable Object[] copies = new Object[values.length];
    Shape shape = null;
    for (int i = 0; i < values.length; i++) {
      Object value = values[i];
      if (value instanceof Record) {
        Values.checkDepth(depth);
        shape = Shape.of(value, shape);
        copies[i] = shape.isCopied() ? ofRecord(shape, value, depth) : value;
      } else {
        copies[i] = of(value, depth);
      }
    }
    return copies;
  }

  private static Map<?, ?> ofMap(Map<?, ?> map, int depth) {
    return Values.containers().map(ofEach(KeyOrder.flat(map), depth + 1));
  }
}
