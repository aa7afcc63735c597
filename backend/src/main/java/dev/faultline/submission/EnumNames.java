package dev.faultline.submission;

import dev.faultline.grader.Verdict;
import java.util.Locale;

/// The lower-case names of enum constants that external formats use.
final class EnumNames {

  private EnumNames() {}

  static String of(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /// Empty when there is no reason.
  static String of(Verdict.Reason reason) {
    return reason == Verdict.Reason.NONE ? "" : of((Enum<?>) reason);
  }
}
