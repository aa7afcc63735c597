package dev.faultline.sim;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Which unsynced writes survive a manual power cut.
public enum PowerCutMode {
  /// None of them.
  NONE,
  /// All of them.
  ALL,
  /// Only the last: a disk may reorder writes.
  LAST,
  /// All, but under the key of the last put there is neither the new value nor the old one.
  TORN;

  /// The mode with this name.
  public static Optional<PowerCutMode> named(String word) {
    return Stream.of(values()).filter(mode -> mode.word().equals(word)).findFirst();
  }

  /// Its name in lessons and forms, such as `torn`.
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Whether the unsynced write of that number survives, where `last` was made last.
  public boolean keeps(int write, int last) {
    return switch (this) {
      case NONE -> false;
      case ALL, TORN -> true;
      case LAST -> write == last;
    };
  }
}
