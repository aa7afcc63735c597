package dev.faultline.sql;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The sessions that resumed at one step because other transactions ended.
///
/// When several had waited for the same session, H2 wakes them at once, and whoever is quick comes
/// first. That makes no difference if all of them hold changes now, since then none was in
/// another's way; or if all failed, since then none changed anything.
///
/// @param before whom each session waited for before the step
/// @param now whom each waits for after it
/// @param ended what came of each statement that ended at the step
record ResumedSessions(
    Map<SessionConnection, List<SessionConnection>> before,
    Map<SessionConnection, List<SessionConnection>> now,
    Map<SessionConnection, Transcript.Released> ended) {

  /// Those between whom chance decided, in the order of their names; empty if it did not.
  ///
  /// @param stepped the session whose step it was
  List<SessionConnection> race(SessionConnection stepped, List<SessionConnection> withChanges) {
    for (SessionConnection end : ended.keySet()) {
      List<SessionConnection> woken = new ArrayList<>();
      before.forEach((client, others) -> {
        if (others.contains(end) && wentOn(client, end)) {
          woken.add(client);
        }
      });
      if (end != stepped && isDeadlockOfTwo(ended.get(end)) && !woken.contains(stepped)) {
        // It had just begun to wait for the one that was taken back.
        woken.add(stepped);
      }
      if (woken.size() > 1 && !isHarmless(woken, withChanges)) {
        return woken.stream().sorted(Comparator.comparing(SessionConnection::name)).toList();
      }
    }
    return List.of();
  }

  private boolean wentOn(SessionConnection client, SessionConnection end) {
    return client != end
        && (ended.containsKey(client) || !now.getOrDefault(client, List.of()).contains(end));
  }

  private boolean isHarmless(List<SessionConnection> woken, List<SessionConnection> withChanges) {
    return woken.stream().allMatch(client -> hasFailed(ended.get(client)))
        || woken.stream()
            .allMatch(client -> ended.containsKey(client) && withChanges.contains(client));
  }

  private static boolean isDeadlockOfTwo(Transcript.@Nullable Released end) {
    return end != null
        && end.outcome() instanceof StatementOutcome.Failed(int code, String message, int circle)
        && circle == 2;
  }

  private static boolean hasFailed(Transcript.@Nullable Released end) {
    return end != null && end.outcome() instanceof StatementOutcome.Failed;
  }
}
