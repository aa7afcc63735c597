package dev.faultline.server;

import java.util.List;
import org.assertj.core.api.Condition;

/// A replacement for AssertJ's `containsSubsequence`, which takes minutes on a large page.
final class TextOrder {

  private TextOrder() {}

  /// Matches a text that contains `parts` in this order, without overlap.
  static Condition<String> inOrder(String... parts) {
    return new Condition<>(text -> contains(text, parts), "%s in this order", List.of(parts));
  }

  private static boolean contains(String text, String... parts) {
    int from = 0;
    for (String part : parts) {
      int at = text.indexOf(part, from);
      if (at < 0) {
        return false;
      }
      from = at + part.length();
    }
    return true;
  }
}
