package dev.faultline.engine.store.locks;

import dev.faultline.engine.store.api.Lock;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.TraceFormatter.Changes;
import dev.faultline.sim.Widget;
import dev.faultline.sim.Widget.Item;
import dev.faultline.sim.Widget.Style;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Draws the lock table and its wait-for graph.
///
/// An abort breaks a deadlock in the step that forms it. The graph therefore shows the cycle until
/// the next request, and after that as a past deadlock, while no transaction waits.
final class LockWidgets {

  private static final int MAX_RELEASED = 8;
  private static final List<Item> HEADER =
      Stream.of("@column.key", "@column.held", "@column.waiting", "@column.released")
          .map(Item::text)
          .toList();

  private final LockTable table;

  /// The lock that was released last, for the most recent keys and ranges.
  private final SequencedMap<String, Lock> released = new LinkedHashMap<>();

  private List<Wait> deadlock = List.of();
  private int victim;
  private boolean isDeadlockNew;

  /// An edge of the wait-for graph.
  private record Wait(Lock lock, int blocker) {}

  LockWidgets(LockTable table) {
    this.table = table;
  }

  void requested() {
    isDeadlockNew = false;
  }

  /// Call it before the table releases the locks of the victim, which asked for `lock`.
  void deadlocked(Lock lock) {
    deadlock = waits(Stream.concat(Stream.of(lock), table.awaitedLocks().stream()).distinct());
    victim = lock.transaction();
    isDeadlockNew = true;
  }

  void released(Collection<Lock> locks) {
    locks.forEach(lock -> released.putLast(LockManagerTraceFormatter.range(lock), lock));
    while (released.size() > MAX_RELEASED) {
      released.pollFirstEntry();
    }
  }

  /// @param held without shared locks that were upgraded
  void show(List<Lock> held, Changes changes) {
    Collection<Lock> awaited = table.awaitedLocks();
    List<List<Item>> rows =
        Stream.of(held, awaited, released.values())
            .flatMap(Collection::stream)
            .sorted(Comparator.comparingInt(Lock::from).thenComparingInt(Lock::to))
            .map(LockManagerTraceFormatter::range)
            .distinct()
            .limit(Widget.MAX_ITEMS)
            .map(keys ->
                List.of(
                    Item.text(keys),
                    cell(keys, held, Style.HIGHLIGHTED),
                    cell(keys, awaited, Style.TENTATIVE),
                    cell(keys, released.values(), Style.INVALID)))
            .toList();
    changes.widget(Sentence.of("widget.lock-table"), new Widget.Table(HEADER, rows));
    changes.widget(Sentence.of("widget.wait-for"), graph(held, waits(awaited.stream())));
  }

  private static Item cell(String keys, Collection<Lock> locks, Style style) {
    List<Lock> own =
        locks.stream().filter(lock -> LockManagerTraceFormatter.range(lock).equals(keys)).toList();
    if (own.isEmpty()) {
      return Item.text("–");
    }
    String names = own.stream().map(it -> "T" + it.transaction()).collect(Collectors.joining(", "));
    Stream<String> modes =
        own.stream().map(it -> it.isExclusive() ? "@item.exclusive" : "@item.shared");
    return Item.of(names, style).withNotes(modes.distinct().toArray());
  }

  private Widget graph(List<Lock> held, List<Wait> current) {
    boolean isPast = !isDeadlockNew && current.isEmpty();
    boolean showsDeadlock = isDeadlockNew || isPast;
    List<Wait> waits = showsDeadlock ? deadlock : current;
    Set<Integer> shown = new TreeSet<>();
    held.forEach(lock -> shown.add(lock.transaction()));
    waits.forEach(wait -> shown.addAll(List.of(wait.lock().transaction(), wait.blocker())));
    List<Integer> ids = List.copyOf(shown);
    List<Widget.Edge> edges = new ArrayList<>();
    for (Wait wait : waits) {
      int waiter = wait.lock().transaction();
      boolean isInCycle = reaches(wait.blocker(), waiter, waits, new TreeSet<>());
      Sentence label =
          Sentence.of(
              isPast ? "edge.waited" : "edge.waits", LockManagerTraceFormatter.range(wait.lock()));
      Style style = isPast ? Style.INVALID : isInCycle ? Style.FAILED : Style.BOX;
      edges.add(
          new Widget.Edge(ids.indexOf(waiter), ids.indexOf(wait.blocker()), Item.of(label, style)));
    }
    List<Item> vertices =
        ids.stream()
            .map(id -> Item.of("T" + id, showsDeadlock && id == victim ? Style.INVALID : Style.BOX))
            .toList();
    return new Widget.Graph(vertices, edges);
  }

  private List<Wait> waits(Stream<Lock> awaited) {
    return awaited
        .flatMap(lock -> table.blockersOf(lock).stream().map(blocker -> new Wait(lock, blocker)))
        .limit(Widget.MAX_ITEMS)
        .toList();
  }

  private static boolean reaches(int from, int to, List<Wait> waits, Set<Integer> seen) {
    return from == to
        || (seen.add(from)
            && waits.stream()
                .filter(wait -> wait.lock().transaction() == from)
                .anyMatch(wait -> reaches(wait.blocker(), to, waits, seen)));
  }
}
