package dev.faultline.check.linear;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The definition itself: tries every order of a whole history, with all keys in one store.
final class EveryOrder {

  private EveryOrder() {}

  static boolean explains(List<Call> history) {
    return explains(history, new LinkedHashMap<>());
  }

  private static boolean explains(List<Call> left, Map<String, String> store) {
    if (left.stream().allMatch(call -> call.to() == Call.UNANSWERED)) {
      return true;
    }
    for (int index = 0; index < left.size(); index++) {
      List<Call> rest = new ArrayList<>(left);
      Call first = rest.remove(index);
      Map<String, String> after = new LinkedHashMap<>(store);
      if (rest.stream().allMatch(other -> other.to() >= first.from())
          && does(first, after)
          && explains(rest, after)) {
        return true;
      }
    }
    return false;
  }

  /// Whether `store` answers as `call` says.
  static boolean does(Call call, Map<String, String> store) {
    String held = store.getOrDefault(call.key(), "");
    return switch (call.access()) {
      case Access.Read(String seen) -> seen.equals(held);
      case Access.Refusal(String expected) -> !expected.equals(held);
      case Access.Write(String value) -> put(store, call, value);
      case Access.Append(String tail) -> put(store, call, held + tail);
      case Access.Swap(String expected, String value) ->
          expected.equals(held) && put(store, call, value);
    };
  }

  private static boolean put(Map<String, String> store, Call call, String value) {
    store.put(call.key(), value);
    return true;
  }
}
