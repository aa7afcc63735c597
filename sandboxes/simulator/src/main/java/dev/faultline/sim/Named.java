package dev.faultline.sim;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// An object that an engine looks up by id, such as a role or a scenario family.
public interface Named {

  /// The name in exercises, such as `lossy`.
  String id();

  /// The id of an enum constant: `CRASH_AT_IO` is `crash-at-io`.
  static String idOf(String constant) {
    return constant.toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// The element of `all` with this `id`.
  ///
  /// @param errorPrefix such as `engine consensus has no family`
  /// @throws IllegalArgumentException when there is none; the message lists the valid ids
  static <T extends Named> T find(List<T> all, String id, String errorPrefix) {
    for (T each : all) {
      if (each.id().equals(id)) {
        return each;
      }
    }
    throw new IllegalArgumentException(
        "%s '%s'; it has: %s"
            .formatted(
                errorPrefix, id, all.stream().map(Named::id).collect(Collectors.joining(", "))));
  }
}
