package dev.faultline.check.linear;

import org.jspecify.annotations.Nullable;

/// A client's operation on one key, with its result. A key is initially the empty string.
public sealed interface RegisterAccess {

  /// A read that returned `seen`.
  record Read(String seen) implements RegisterAccess {}

  /// A write of `value`.
  record Write(String value) implements RegisterAccess {}

  /// An append of `tail`.
  record Append(String tail) implements RegisterAccess {}

  /// A successful compare-and-swap.
  record Swap(String expected, String value) implements RegisterAccess {}

  /// A compare-and-swap that failed because the value was not `expected`.
  record Refusal(String expected) implements RegisterAccess {}

  /// The value after this operation; null if its result is impossible for the value `current`.
  default @Nullable String after(String current) {
    return switch (this) {
      case Read read -> current.equals(read.seen) ? current : null;
      case Write write -> write.value;
      case Append append -> current.concat(append.tail);
      case Swap swap -> current.equals(swap.expected) ? swap.value : null;
      case Refusal failed -> current.equals(failed.expected) ? null : current;
    };
  }

  /// Whether it never changes a key.
  default boolean isReadOnly() {
    return switch (this) {
      case Read _, Refusal _ -> true;
      case Write _, Append _, Swap _ -> false;
    };
  }
}
