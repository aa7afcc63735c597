package dev.faultline.runner;

import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.value.PayloadValues;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Inspects the static state of a strategy's classes. If all of it is immutable, no state can leak
/// between runs.
final class StaticStateInspector {

  private StaticStateInspector() {}

  /// Each static field as text; empty if any is mutable or may refer to mutable state.
  ///
  /// @param classes all classes of a strategy, initialised
  static Optional<List<String>> constants(List<Class<?>> classes) {
    try {
      return read(classes);
    } catch (ApiMisuseException _) {
      // A constant is nested too deeply to be read.
      return Optional.empty();
    }
  }

  private static Optional<List<String>> read(List<Class<?>> classes) {
    List<String> constants = new ArrayList<>();
    for (Class<?> type : classes) {
      for (Field field : type.getDeclaredFields()) {
        // The constants of an enum are static, and so is all that they hold.
        boolean isStatic = Modifier.isStatic(field.getModifiers());
        if ((isStatic || Enum.class.isAssignableFrom(type)) && !field.isSynthetic()) {
          if (!isConstant(field, new HashSet<>())) {
            return Optional.empty();
          }
          constants.add(isStatic ? text(field) : field.getName());
        }
      }
    }
    return Optional.of(constants);
  }

  /// @param seen records already visited: a record may hold one of its own class
  private static boolean isConstant(Field field, Set<Class<?>> seen) {
    Class<?> type = field.getType();
    if (!Modifier.isFinal(field.getModifiers())) {
      return false;
    }
    if (!type.isRecord()) {
      return type.isPrimitive() || type == String.class || type.isEnum();
    }
    if (seen.add(type)) {
      for (Field part : type.getDeclaredFields()) {
        if (!Modifier.isStatic(part.getModifiers()) && !isConstant(part, seen)) {
          return false;
        }
      }
    }
    return true;
  }

  private static String text(Field field) {
    try {
      field.setAccessible(true);
      return PayloadValues.render(field.get(null));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot read the fields of a strategy", e);
    }
  }
}
