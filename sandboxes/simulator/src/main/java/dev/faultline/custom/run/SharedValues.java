package dev.faultline.custom.run;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.custom.api.Call;
import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.value.PayloadFieldVisitor;
import dev.faultline.sim.value.PayloadValues;
import dev.faultline.sim.value.RecordAccessor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks the values that cross between the learner's code and the spec. A record of one side would
/// bring its methods to the other side, and a null would make the other side throw.
final class SharedValues extends PayloadFieldVisitor {
  private int depth;

  private SharedValues() {}

  /// Whether the class belongs to the exercise's package `api`.
  static boolean isInApi(String className) {
    return className.startsWith("api.");
  }

  /// A copy of `value` that both sides may use.
  ///
  /// @throws ApiMisuseException if it contains a null, or a class that only one side has
  static Payload copy(@Nullable Payload value) {
    // The first check bounds the work of copying. Constructors run during it, so the copy is
    // checked too.
    SharedValues check = new SharedValues();
    check.value(value);
    Payload copy = PayloadValues.copy(Objects.requireNonNull(value));
    check.value(copy);
    return copy;
  }

  @Override
  public void integer(long value) {}

  @Override
  public void real(double value) {}

  @Override
  @SuppressWarnings("IfChainToSwitch") // A pattern switch is slow in a runner.
  public void value(@Nullable Object value) {
    Meter.tick(4);
    PayloadValues.checkDepth(++depth);
    if (value == null) {
      throw new ApiMisuseException("shared-null", "a value for another party contains null");
    } else if (value instanceof Record) {
      checkClass(value.getClass());
      RecordAccessor.of(value.getClass()).read(value, this);
    } else if (value instanceof Enum<?> constant) {
      checkClass(constant.getDeclaringClass());
    } else if (value instanceof Optional<?> optional) {
      optional.ifPresent(this::value);
    } else if (value instanceof List<?> list) {
      list.forEach(this::value);
    } else if (value instanceof Map<?, ?> map) {
      map.forEach((key, element) -> {
        value(key);
        value(element);
      });
    } else if (value instanceof Set<?> set) {
      set.forEach(this::value);
    } else if (!(value instanceof String)) {
      // Rendering rejects anything but the remaining scalars.
      var _ = PayloadValues.render(value);
    }
    depth--;
  }

  private static void checkClass(Class<?> type) {
    if (!isInApi(type.getName()) && type != NodeId.class && type != Call.class) {
      throw new ApiMisuseException(
          "not-shared", type.getSimpleName() + " is not in the package api", type.getSimpleName());
    }
  }
}
