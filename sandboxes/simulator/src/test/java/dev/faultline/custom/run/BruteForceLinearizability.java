package dev.faultline.custom.run;

import dev.faultline.check.linear.RegisterAccess;
import dev.faultline.check.linear.TimedHistoryOperation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The definition itself: tries every order of a whole history, with all keys in one store.
final class BruteForceLinearizability {

  private BruteForceLinearizability() {}

  static boolean isLinearizable(List<TimedHistoryOperation> history) {
    return isLinearizable(history, new LinkedHashMap<>());
  }

  private static boolean isLinearizable(
      List<TimedHistoryOperation> remaining, Map<String, String> store) {
    if (remaining.stream().allMatch(call -> call.to() == TimedHistoryOperation.UNANSWERED)) {
      return true;
    }
    for (int index = 0; index < remaining.size(); index++) {
      List<TimedHistoryOperation> rest = new ArrayList<>(remaining);
      TimedHistoryOperation first = rest.remove(index);
      Map<String, String> after = new LinkedHashMap<>(store);
      if (rest.stream().allMatch(other -> other.to() >= first.from())
          && apply(first, after)
          && isLinearizable(rest, after)) {
        return true;
      }
    }
    return false;
  }

  /// Applies `call` to `store`, and returns whether the result matches the recorded one.
  private static boolean apply(TimedHistoryOperation call, Map<String, String> store) {
    String current = store.getOrDefault(call.key(), "");
    return switch (call.access()) {
      case RegisterAccess.Read(String seen) -> seen.equals(current);
      case RegisterAccess.Refusal(String expected) -> !expected.equals(current);
      case RegisterAccess.Write(String value) -> put(store, call, value);
      case RegisterAccess.Append(String tail) -> put(store, call, current + tail);
      case RegisterAccess.Swap(String expected, String value) ->
          expected.equals(current) && put(store, call, value);
    };
  }

  private static boolean put(Map<String, String> store, TimedHistoryOperation call, String value) {
    store.put(call.key(), value);
    return true;
  }
}
