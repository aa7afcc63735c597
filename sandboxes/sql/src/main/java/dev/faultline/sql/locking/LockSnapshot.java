package dev.faultline.sql.locking;

import java.util.List;

/// The held locks and the waiting sessions after a step or, if a transaction was aborted at that
/// step, just before the abort.
///
/// @param circle sessions of which each waited for the next, and the last for the first; empty when
///   nobody had to give up
/// @param gaveUp the one of them that did; empty when nobody had to
public record LockSnapshot(List<Held> locks, List<Wait> waits, List<String> circle, String gaveUp) {

  public LockSnapshot {
    locks = List.copyOf(locks);
    waits = List.copyOf(waits);
    circle = List.copyOf(circle);
  }

  /// A lock and its holder.
  public record Held(String session, RangeLock lock) {}

  /// Who waits for whom.
  ///
  /// @param by the session that is waited for
  /// @param over what of it both want; what the one that waits would do there
  public record Wait(String session, String by, RangeLock over) {}
}
