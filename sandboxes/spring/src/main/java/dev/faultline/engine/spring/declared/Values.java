package dev.faultline.engine.spring.declared;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The values that cross between a service, its clients and remote services. Handling them runs no
/// code of a learner.
final class Values {

  private static final List<Class<?>> NUMBERS = List.of(int.class, long.class);

  private Values() {}

  static boolean isSupported(Type type) {
    return type instanceof Class<?> it
        && (NUMBERS.contains(it) || it == boolean.class || it == String.class || it.isEnum());
  }

  /// The type of the elements, if `type` is a list that a remote service can return.
  static Optional<Class<?>> elementOf(Type type) {
    if (type instanceof ParameterizedType list
        && list.getRawType().equals(List.class)
        && list.getActualTypeArguments()[0] instanceof Class<?> element) {
      Class<?> plain =
          element == Long.class ? long.class : element == Integer.class ? int.class : element;
      return isSupported(plain) ? Optional.of(plain) : Optional.empty();
    }
    return Optional.empty();
  }

  static String sqlType(Class<?> type) {
    return NUMBERS.contains(type) ? "BIGINT" : type == boolean.class ? "BOOLEAN" : "VARCHAR";
  }

  /// @throws IllegalArgumentException if `text` is no value of `type`
  static Object parse(Class<?> type, String text) {
    if (type == int.class) {
      return Integer.valueOf(text);
    } else if (type == long.class) {
      return Long.valueOf(text);
    } else if (type == boolean.class && text.matches("(?i)true|false|0|1")) {
      return text.equalsIgnoreCase("true") || text.equals("1");
    } else if (type == String.class) {
      return text;
    }
    return Stream.ofNullable(type.getEnumConstants())
        .<Object>flatMap(Arrays::stream)
        .filter(it -> ((Enum<?>) it).name().equals(text))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(text + " is no " + type.getSimpleName()));
  }

  /// `value` as a parameter of a statement.
  static @Nullable Object toSql(@Nullable Object value) {
    return value instanceof Enum<?> constant ? constant.name() : value;
  }

  /// `value` as Java writes it.
  static String literal(@Nullable Object value) {
    return switch (value) {
      case String text -> '"' + text + '"';
      case List<?> list -> list.stream().map(Values::literal).toList().toString();
      case null, default -> String.valueOf(toSql(value));
    };
  }
}
