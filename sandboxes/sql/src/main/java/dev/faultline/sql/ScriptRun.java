package dev.faultline.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;

/// Runs a {@link SqlScript} on a database of its own.
///
/// A step goes on until its statement has ended or waits for another session, as {@link
/// QuiescenceDetector} finds out; then comes the next. No outcome depends on how fast the machine
/// is, but that of statements which come close to the bounds of {@link StatementWatchdog}.
public final class ScriptRun {

  /// The most that all statements together may take, but for those that had to wait.
  static final ResourceUsage.Most SCRIPT = new ResourceUsage.Most(2_000, 512);

  private final SqlScript script;
  private final ScratchDatabase database;
  private final Semaphore bell = new Semaphore(0);
  private final Map<String, SessionConnection> clients = new LinkedHashMap<>();
  private final List<Transcript.Entry> entries = new ArrayList<>();
  private Map<SessionConnection, List<SessionConnection>> waiting = Map.of();
  private ResourceUsage taken = ResourceUsage.NOTHING;

  private ScriptRun(SqlScript script, ScratchDatabase database) {
    this.script = script;
    this.database = database;
  }

  /// Runs `script`, which takes some ten milliseconds, and no more than the bounds of {@link
  /// StatementWatchdog} for each step.
  public static Transcript of(SqlScript script) {
    try (ScratchDatabase database = ScratchDatabase.open()) {
      ScriptRun run = new ScriptRun(script, database);
      Transcript.Ending ending = run.run();
      run.end();
      return new Transcript(run.entries, ending);
    } catch (SQLException e) {
      throw new IllegalStateException("the database of a script broke", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a script ran", e);
    }
  }

  /// Who leaves gives back what others wait for; who waits in a circle that H2 does not see is
  /// stopped.
  private void end() throws SQLException {
    clients.values().forEach(SessionConnection::leave);
    for (SessionConnection client : working()) {
      client.stop("the script ended");
    }
  }

  private Transcript.Ending run() throws SQLException, InterruptedException {
    try {
      Optional<Transcript.Ending> early = setUp();
      for (int step = 0; step < script.steps().size() && early.isEmpty(); step++) {
        early = step(step);
      }
      return early.orElseGet(() ->
          new Transcript.Ending.Complete(
              working().stream().map(SessionConnection::step).sorted().toList()));
    } catch (SQLException e) {
      if (ScratchDatabase.isGone(e)) {
        return new Transcript.Ending.Stopped("it took more memory than a script may have");
      }
      throw e;
    }
  }

  /// Runs the setup as a session that leaves before the others come.
  private Optional<Transcript.Ending> setUp() throws SQLException, InterruptedException {
    SessionConnection client = enter("setup", Isolation.READ_COMMITTED);
    List<String> statements = Sql.read(script.setup()).statements();
    for (int i = 0; i < statements.size(); i++) {
      Optional<StatementOutcome.Refused> refusal =
          StatementAllowList.refusal(Sql.read(statements.get(i)), StatementAllowList.SETUP);
      if (refusal.isPresent()) {
        return badSetup(i, refusal.get());
      }
      Optional<Transcript.Ending> endless = settle(client, i, statements.get(i));
      if (endless.isPresent()) {
        return endless;
      }
      StatementOutcome outcome = client.take().outcome();
      if (!(outcome instanceof StatementOutcome.Done)) {
        return badSetup(i, outcome);
      }
    }
    client.leave();
    clients.clear();
    for (SqlScript.Session session : script.sessions()) {
      enter(session.name(), session.isolation());
    }
    return Optional.empty();
  }

  private static Optional<Transcript.Ending> badSetup(int statement, StatementOutcome outcome) {
    return Optional.of(new Transcript.Ending.BadSetup(statement, outcome));
  }

  private SessionConnection enter(String name, Isolation isolation) throws SQLException {
    SessionConnection client = new SessionConnection(name, database.connect(isolation), bell);
    clients.put(name, client);
    return client;
  }

  /// @return the ending, if this was the last step
  private Optional<Transcript.Ending> step(int index) throws SQLException, InterruptedException {
    SqlScript.Step step = script.steps().get(index);
    SessionConnection client = clients.get(step.session());
    if (client == null) {
      throw new IllegalStateException("no session " + step.session());
    }
    Optional<? extends StatementOutcome> notBegun = notBegun(client, step);
    if (notBegun.isPresent()) {
      entries.add(new Transcript.Entry(notBegun.get(), List.of()));
      return Optional.empty();
    }
    Map<SessionConnection, List<SessionConnection>> before = waiting;
    Optional<Transcript.Ending> endless =
        step.closes() ? close(client, index) : settle(client, index, step.sql());
    return endless.isPresent() ? endless : told(client, before);
  }

  /// Why `step` is not begun; empty if it is.
  private static Optional<? extends StatementOutcome> notBegun(
      SessionConnection client, SqlScript.Step step) throws SQLException {
    if (client.isWorking()) {
      return Optional.of(new StatementOutcome.Busy(client.step()));
    }
    if (client.isClosed()) {
      return Optional.of(StatementOutcome.Closed.LATER);
    }
    return step.closes()
        ? Optional.empty()
        : StatementAllowList.refusal(Sql.read(step.sql()), StatementAllowList.STEP);
  }

  /// Closes a session, and waits for those that can go on now.
  private Optional<Transcript.Ending> close(SessionConnection client, int step)
      throws SQLException, InterruptedException {
    client.close(step);
    return settle(new HashSet<>()).map(Transcript.Ending.Stopped::new);
  }

  /// Begins a statement, and waits until nothing happens any more.
  private Optional<Transcript.Ending> settle(SessionConnection client, int step, String sql)
      throws SQLException, InterruptedException {
    if (taken.isMoreThan(SCRIPT)) {
      return Optional.of(new Transcript.Ending.Stopped("its statements took more than " + SCRIPT));
    }
    ResourceUsage before = client.taken();
    client.begin(step, sql);
    Optional<String> endless = settle(new HashSet<>());
    if (!client.isWorking()) {
      taken = taken.plus(client.taken().since(before));
    }
    return endless.map(Transcript.Ending.Stopped::new);
  }

  /// Waits, and once more for each session that may have left somebody asleep.
  ///
  /// @param woke those that have woken others already
  private Optional<String> settle(Set<SessionConnection> woke)
      throws SQLException, InterruptedException {
    QuiescenceDetector stillness = new QuiescenceDetector(database);
    Optional<String> endless = new StatementWatchdog(stillness, bell, this::working).await();
    waiting = stillness.waiting(working(), List.copyOf(clients.values()));
    for (SessionConnection client : clients.values()) {
      boolean isWaitedFor = waiting.values().stream().anyMatch(each -> each.contains(client));
      if (endless.isEmpty() && isWaitedFor && client.tookBack() && woke.add(client)) {
        client.wakeOthers();
        return settle(woke);
      }
    }
    return endless;
  }

  /// Writes down what came of the step of `client`.
  private Optional<Transcript.Ending> told(
      SessionConnection client, Map<SessionConnection, List<SessionConnection>> before)
      throws SQLException {
    Map<SessionConnection, Transcript.Released> ended = new LinkedHashMap<>();
    for (SessionConnection each : clients.values()) {
      if (each.step() >= 0 && !each.isWorking()) {
        ended.put(each, each.take());
      }
    }
    List<SessionConnection> racing =
        new ResumedSessions(before, waiting, ended)
            .race(client, database.withChanges(clients.values()));
    racing.forEach(ended::remove);
    Transcript.Released own = ended.remove(client);
    // Who is in the race had waited for those that were taken back.
    List<SessionConnection> blockers = waiting.getOrDefault(client, List.copyOf(ended.keySet()));
    StatementOutcome outcome =
        own == null ? new StatementOutcome.Blocked(names(blockers)) : own.outcome();
    List<Transcript.Released> released =
        ended.values().stream().sorted(Comparator.comparingInt(Transcript.Released::step)).toList();
    entries.add(new Transcript.Entry(outcome, released));
    return racing.isEmpty()
        ? Optional.empty()
        : Optional.of(new Transcript.Ending.Race(names(racing)));
  }

  private static List<String> names(List<SessionConnection> clients) {
    return clients.stream().map(SessionConnection::name).toList();
  }

  private List<SessionConnection> working() {
    return clients.values().stream().filter(SessionConnection::isWorking).toList();
  }
}
