package dev.faultline.custom.run;

import dev.faultline.api.Payload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The replies that nodes have sent, in order, whether or not they arrived. They suggest a
/// linearization, but never decide a result.
final class SentReplies {
  /// Keeps a learner's flood of replies from using up the spec's budget.
  private static final int MAX_PER_REQUEST = 8;

  final List<Sent> all = new ArrayList<>();
  private final Map<Integer, Integer> counts = new TreeMap<>();

  /// @param request the history index of the request
  record Sent(int request, Payload value) {}

  /// @param request null if it already has a reply
  void add(@Nullable HistoryEvent<?> request, Payload value) {
    if (request != null && counts.merge(request.index(), 1, Integer::sum) <= MAX_PER_REQUEST) {
      all.add(new Sent(request.index(), value));
    }
  }
}
