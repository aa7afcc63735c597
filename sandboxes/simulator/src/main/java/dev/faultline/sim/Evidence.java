package dev.faultline.sim;

import java.util.List;

/// What a checker knows about a violation, besides the event at which it occurred. It is not part
/// of any digest.
///
/// @param events the earlier trace events that the violation is about
/// @param calls the client operations that it is about; the last has the unexplained response
/// @param isMissedDeadline whether the run ended without the required progress
public record Evidence(List<Integer> events, List<ClientCall> calls, boolean isMissedDeadline) {

  public static final Evidence NONE = new Evidence(List.of(), List.of(), false);

  /// The most events, and the most calls.
  public static final int MAX_SIZE = 8;

  /// Keeps the last [#MAX_SIZE] of each list.
  public Evidence {
    events = List.copyOf(events.subList(Math.max(0, events.size() - MAX_SIZE), events.size()));
    calls = List.copyOf(calls.subList(Math.max(0, calls.size() - MAX_SIZE), calls.size()));
  }

  /// An operation from the trace event `from` to `to`, which is -1 if it has no response.
  ///
  /// @param conflicts whether it is known to take part, rather than only being near in time
  public record ClientCall(int node, String operation, int from, int to, boolean conflicts) {}
}
