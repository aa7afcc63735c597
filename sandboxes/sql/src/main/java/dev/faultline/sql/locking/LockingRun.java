package dev.faultline.sql.locking;

import dev.faultline.sql.Isolation;
import dev.faultline.sql.Outcome;
import dev.faultline.sql.Script;
import dev.faultline.sql.Sql;
import dev.faultline.sql.Transcript;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs a {@link Script} on tables of its own, in this thread. It takes no longer than its script
/// can be: {@link StatementReader} bounds rows and calculations.
///
/// A statement does all that it has to do at once, when nobody else holds a lock that it needs.
/// Until then it waits, without any new lock of its own. Who waits longest is first.
public final class LockingRun {

  /// SQL's code for a transaction that was taken back, and may be tried again.
  private static final int GAVE_UP = 40_001;

  /// A statement that is not through yet.
  private record Pending(int step, Member member, Statement.Work work) {

    Plan plan() {
      return member.planner().plan(work);
    }
  }

  private final Map<String, Table> tables = new HashMap<>();
  private final StatementReader reader = new StatementReader(tables);
  private final Locks locks = new Locks();
  private final Map<String, Member> members = new LinkedHashMap<>();
  private final List<Pending> pending = new ArrayList<>();
  private final List<Transcript.Entry> entries = new ArrayList<>();
  private final List<Moment> moments = new ArrayList<>();

  private LockingRun() {}

  /// Runs all of `script` that it can read.
  public static LockingAnswer of(Script script) {
    return of(script, Map.of());
  }

  /// Runs `script` to its end.
  ///
  /// @param refused what the real database said of steps that it did not carry out, such as typing
  ///   errors; what is not read here either does nothing, and the script goes on
  public static LockingAnswer of(Script script, Map<Integer, Outcome> refused) {
    LockingRun run = new LockingRun();
    int step = -1;
    try {
      Optional<Transcript.Ending> bad = run.setUp(script.setup());
      if (bad.isPresent()) {
        return run.answer(bad.get(), null);
      }
      script.sessions().forEach(session -> run.enter(session.name(), session.isolation()));
      for (Script.Step each : script.steps()) {
        step++;
        run.step(step, each, refused.get(step));
      }
      return run.answer(run.complete(), null);
    } catch (Unread.Sign e) {
      return run.answer(run.complete(), e.at(step));
    }
  }

  private LockingAnswer answer(Transcript.Ending ending, @Nullable Unread unread) {
    return new LockingAnswer(new Transcript(entries, ending), moments, Optional.ofNullable(unread));
  }

  private Transcript.Ending complete() {
    return new Transcript.Ending.Complete(pending.stream().map(Pending::step).toList());
  }

  private void enter(String name, Isolation isolation) {
    members.put(name, new Member(name, isolation, locks));
  }

  private Optional<Transcript.Ending> setUp(String setup) throws Unread.Sign {
    Member member = new Member("", Isolation.SERIALIZABLE, locks);
    List<String> statements = Sql.read(setup).statements();
    for (int i = 0; i < statements.size(); i++) {
      SortedMap<Integer, Outcome> ended = new TreeMap<>();
      begin(i, member, statements.get(i), ended);
      settle(ended);
      if (ended.get(i) instanceof Outcome.Failed failed) {
        return Optional.of(new Transcript.Ending.BadSetup(i, failed));
      }
    }
    return Optional.empty();
  }

  private void step(int index, Script.Step step, @Nullable Outcome refused) throws Unread.Sign {
    Member member = members.get(step.session());
    if (member == null) {
      throw new IllegalStateException("no session " + step.session());
    }
    SortedMap<Integer, Outcome> ended = new TreeMap<>();
    Optional<Pending> busy = pending.stream().filter(each -> each.member == member).findFirst();
    if (busy.isPresent()) {
      ended.put(index, new Outcome.Busy(busy.get().step));
    } else if (member.isClosed()) {
      ended.put(index, Outcome.Closed.LATER);
    } else if (step.closes()) {
      member.close();
      ended.put(index, new Outcome.Closed());
    } else {
      try {
        begin(index, member, step.sql(), ended);
      } catch (Unread.Sign e) {
        if (refused == null) {
          throw e;
        }
        ended.put(index, refused);
      }
    }
    Moment moment = settle(ended);
    moments.add(moment);
    Outcome own = ended.remove(index);
    entries.add(
        new Transcript.Entry(
            own == null ? new Outcome.Blocked(blockers(pending.getLast())) : own,
            ended.entrySet().stream()
                .map(each -> new Transcript.Released(each.getKey(), each.getValue()))
                .toList()));
  }

  /// Reads a statement. It is through at once if it needs no locks.
  private void begin(int step, Member member, String sql, Map<Integer, Outcome> ended)
      throws Unread.Sign {
    switch (reader.read(sql)) {
      case Statement.Begin() -> member.open();
      case Statement.Commit() -> member.end(true);
      case Statement.Rollback() -> member.end(false);
      case Statement.Create(Table table) -> {
        if (!members.isEmpty()) {
          throw new Unread.Sign(Unread.Why.WORDS, "CREATE");
        }
        tables.put(table.name(), table);
      }
      case Statement.Work work -> {
        member.tries(step);
        pending.add(new Pending(step, member, work));
        return;
      }
    }
    ended.put(step, new Outcome.Done(0));
  }

  /// Has everybody go on who can, and somebody give up as long as there is a circle.
  private Moment settle(Map<Integer, Outcome> ended) {
    Moment circle = null;
    while (true) {
      while (carryOutNext(ended)) {
        // Its locks may have been all that the next one was waiting for.
      }
      Moment now = now();
      if (now.circle().isEmpty()) {
        return circle == null ? now : circle;
      }
      circle = circle == null ? now : circle;
      giveUp(now, ended);
    }
  }

  private boolean carryOutNext(Map<Integer, Outcome> ended) {
    for (Pending each : pending) {
      Plan plan = each.plan();
      if (locks.inTheWayOf(each.member.name(), plan.needs()).isEmpty()) {
        each.member.carryOut(plan);
        ended.put(each.step, plan.outcome());
        pending.remove(each);
        return true;
      }
    }
    return false;
  }

  private Moment now() {
    List<Moment.Wait> waits = pending.stream().flatMap(this::waits).toList();
    List<String> circle = new Waiting(waits).circle();
    String youngest =
        pending.stream()
            .map(Pending::member)
            .filter(member -> circle.contains(member.name()))
            .max(Comparator.comparingInt(Member::since))
            .map(Member::name)
            .orElse("");
    return new Moment(locks.all(), waits, circle, youngest);
  }

  /// Takes back the transaction that began last, which has the least to do again.
  private void giveUp(Moment moment, Map<Integer, Outcome> ended) {
    Pending last =
        pending.stream()
            .filter(each -> each.member.name().equals(moment.gaveUp()))
            .findFirst()
            .orElseThrow();
    last.member.end(false);
    pending.remove(last);
    ended.put(last.step, new Outcome.Failed(GAVE_UP, "Deadlock", moment.circle().size()));
  }

  private List<String> blockers(Pending waiting) {
    return waits(waiting).map(Moment.Wait::by).toList();
  }

  private Stream<Moment.Wait> waits(Pending waiting) {
    return locks.inTheWayOf(waiting.member.name(), waiting.plan().needs()).stream();
  }
}
