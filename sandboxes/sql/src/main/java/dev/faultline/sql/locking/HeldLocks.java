package dev.faultline.sql.locking;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The locks that each session holds. All of a session's are given back at once, when its
/// transaction ends.
final class HeldLocks {

  private final Map<String, Set<RangeLock>> held = new LinkedHashMap<>();

  /// Whom `session` has to wait for before it may have `wanted`: one entry for each other session,
  /// with the first lock that is in its way.
  List<LockSnapshot.Wait> inTheWayOf(String session, Collection<RangeLock> wanted) {
    List<LockSnapshot.Wait> waits = new ArrayList<>();
    held.forEach((other, locks) -> {
      if (!other.equals(session)) {
        wanted.stream()
            .flatMap(want ->
                locks.stream()
                    .filter(want::waitsFor)
                    .map(lock ->
                        new LockSnapshot.Wait(
                            session,
                            other,
                            new RangeLock(want.place().within(lock.place()), want.mode()))))
            .findFirst()
            .ifPresent(waits::add);
      }
    });
    return waits;
  }

  void take(String session, Collection<RangeLock> locks) {
    held.computeIfAbsent(session, _ -> new LinkedHashSet<>()).addAll(locks);
  }

  void giveBack(String session) {
    held.remove(session);
  }

  /// All of them. Who may write a place and read it too is told once.
  List<LockSnapshot.Held> all() {
    List<LockSnapshot.Held> all = new ArrayList<>();
    held.forEach((session, locks) ->
        locks.stream()
            .filter(lock ->
                lock.mode() == RangeLock.Mode.WRITE
                    || !locks.contains(RangeLock.toWrite(lock.place())))
            .forEach(lock -> all.add(new LockSnapshot.Held(session, lock))));
    return all;
  }
}
