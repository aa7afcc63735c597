package dev.faultline.runner.metered;

import dev.faultline.runner.IdentityHashCodeDetector;
import dev.faultline.runner.MeteredEqualityCalls;
import dev.faultline.runner.NullPointerMessageFilter;
import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.value.CollectionFactory;
import java.util.Optional;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/// Replaces the methods of `Object` where the receiver may be a JDK object. Strings are charged by
/// length, optionals are traversed in metered code, and nothing depends on object identity, which
/// differs between processes.
public final class MeteredObjectMethods {

  private MeteredObjectMethods() {}

  /// In place of `one.equals(other)`.
  public static boolean equal(Object one, @Nullable Object other) {
    if (one instanceof String text) {
      if (other instanceof String that && that.length() == text.length()) {
        Meter.scan(text.length());
      }
      return text.equals(other);
    }
    if (one instanceof Optional<?> optional) {
      return other instanceof Optional<?> that
          && bothEqual(optional.orElse(null), that.orElse(null));
    }
    return MeteredEqualityCalls.equal(one, other);
  }

  /// In place of `object.hashCode()`.
  ///
  /// @throws UnsupportedOperationException when the class of `object` defines none
  public static int hash(Object object) {
    if (object instanceof String text) {
      Meter.scan(text.length());
      return text.hashCode();
    }
    if (object instanceof Number || object instanceof Record || object instanceof Enum<?>) {
      return object.hashCode();
    }
    if (object instanceof Optional<?> optional) {
      Object value = optional.orElse(null);
      return value == null ? 0 : hash(value);
    }
    return IdentityHashCodeDetector.definesHashCode(object.getClass())
        ? MeteredEqualityCalls.hash(object)
        : DeterministicJdkReplacements.noHashCode(object);
  }

  /// In place of `object.toString()`.
  public static String text(Object object) {
    if (object instanceof String text) {
      return text;
    }
    if (object instanceof Optional<?> optional) {
      Object value = optional.orElse(null);
      return value == null ? "Optional.empty" : charged("Optional[" + text(value) + "]");
    }
    Class<?> type = object.getClass();
    if (type == NullPointerException.class) {
      return NullPointerMessageFilter.text((NullPointerException) object);
    }
    return charged(
        IdentityHashCodeDetector.definesToString(type) ? object.toString() : nameOf(type));
  }

  /// In place of `thrown.getMessage()`.
  public static @Nullable String message(Throwable thrown) {
    if (thrown instanceof PatternSyntaxException syntax) {
      // Its message repeats the pattern, and is built again by every call.
      Meter.tick(syntax.getPattern().length());
    }
    return thrown instanceof NullPointerException npe
        ? NullPointerMessageFilter.of(npe)
        : thrown.getMessage();
  }

  /// In place of `String.valueOf(object)`.
  public static String textOrNull(@Nullable Object object) {
    return object == null ? "null" : text(object);
  }

  /// In place of `one.compareTo(other)`.
  public static <T> int compare(Comparable<T> one, T other) {
    if (one instanceof String text && other instanceof String that) {
      Meter.scan(Math.min(text.length(), that.length()));
    }
    return MeteredEqualityCalls.compare(one, other);
  }

  /// In place of `super.equals(other)` where that is the method of `Object`.
  @SuppressWarnings("ReferenceEquality") // Identity is intended.
  public static boolean isSame(Object one, @Nullable Object other) {
    return one == other;
  }

  /// In place of `super.hashCode()` where that is the method of `Object`.
  ///
  /// @throws UnsupportedOperationException always
  public static int noHash(Object object) {
    return DeterministicJdkReplacements.noHashCode(object);
  }

  /// In place of `super.toString()` where that is the method of `Object`.
  public static String name(Object object) {
    return nameOf(object.getClass());
  }

  /// The name of a class as learners know it.
  static String nameOf(Class<?> type) {
    String name = type.getTypeName();
    if (type.isHidden()) {
      return name.substring(0, name.indexOf('/'));
    }
    return name.startsWith(CollectionFactory.METERED_PREFIX)
        ? name.substring(CollectionFactory.METERED_PREFIX.length())
        : name;
  }

  private static boolean bothEqual(@Nullable Object one, @Nullable Object other) {
    return (one == null || other == null) ? one == null && other == null : equal(one, other);
  }

  private static String charged(String text) {
    Meter.text(text.length());
    return text;
  }
}
