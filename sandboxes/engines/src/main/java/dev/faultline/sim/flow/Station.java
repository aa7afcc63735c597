package dev.faultline.sim.flow;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// A place that calls come from or go to: some workers, and one queue before them, in which who
/// came first is served first. One without workers only passes calls on, as a balancer does.
public final class Station {

  private static final int WAITING = -1;

  private final Flow flow;
  private final int index;
  private final Film.Place place;
  private final ArrayDeque<Visit> queue = new ArrayDeque<>();
  private final List<Visit> working = new ArrayList<>();
  private final List<Visit> stuck = new ArrayList<>();
  private final Occupancy occupancy = new Occupancy();
  private int workers;
  private int room = Integer.MAX_VALUE;
  private int waiting;
  private int received;
  private long linkMicros;
  private Health health = Health.WELL;
  private boolean wakes = true;
  private String badge = "";
  private Consumer<Visit> rest = visit -> visit.finish(Fate.SERVED);

  Station(Flow flow, int index, Film.Place place) {
    this.flow = flow;
    this.index = index;
    this.place = place;
  }

  /// It has so many workers from now on. Those who are too many finish what they are doing.
  public Station workers(int count) {
    workers = count;
    fill();
    return this;
  }

  public int workers() {
    return workers;
  }

  /// So many may wait, and more are refused. Any number may, unless this is said.
  public Station room(int count) {
    room = count;
    return this;
  }

  /// The way to it takes so long, and so does the way back.
  public Station link(long micros) {
    linkMicros = micros;
    return this;
  }

  /// Calls that hang here go on hanging when the hang is over, until a crash or [Visit#finish].
  public Station neverWakes() {
    wakes = false;
    return this;
  }

  /// When its own work for a call is done, `more` goes on, such as with calls to others. The worker
  /// is held until [Visit#finish].
  public Station then(Consumer<Visit> more) {
    rest = more;
    return this;
  }

  /// Calls `to` for `request`. `caller` hears of the end once, and never before this returns.
  ///
  /// @param workMicros how long a worker takes for it where all is well
  public Visit call(Station to, Request request, long workMicros, Consumer<Visit> caller) {
    Visit visit = new Visit(request, this, to, workMicros, caller);
    flow.sent(visit);
    if (to.linkMicros == 0) {
      to.receive(visit);
    } else {
      visit.after(to.linkMicros, Visit.Step.ARRIVE);
    }
    return visit;
  }

  /// It is so from now on.
  public void health(Health next) {
    health = next;
    if (next.state() == Health.State.DOWN) {
      crash();
    } else if (wakes && next.state() != Health.State.HUNG) {
      failAll(stuck);
    }
  }

  public Health health() {
    return health;
  }

  /// What waits is refused, and what is worked on fails.
  public void crash() {
    while (!queue.isEmpty()) {
      queue.remove().finish(Fate.REFUSED);
    }
    failAll(working);
  }

  /// The picture has this word beside it from now on: a key of the bundle, or empty for none.
  public void badge(String key) {
    badge = key;
  }

  String badge() {
    return badge;
  }

  /// In the order in which stations were made, from 0.
  public int index() {
    return index;
  }

  /// How many workers are at work.
  public int busy() {
    return working.size();
  }

  /// How many calls wait.
  public int waiting() {
    return waiting;
  }

  /// How many calls have come so far, refused or not.
  public int received() {
    return received;
  }

  /// How full it has been until now.
  public Occupancy occupancy() {
    count();
    return occupancy;
  }

  Flow flow() {
    return flow;
  }

  Film.Place place() {
    return place;
  }

  long linkMicros() {
    return linkMicros;
  }

  /// One that leaves the middle of the queue stays in it, and is passed over at its turn.
  void release(Visit visit) {
    count();
    if (visit.seat == WAITING) {
      waiting--;
    } else if (visit.beganMicros() >= 0) {
      Visit last = working.removeLast();
      if (visit.seat < working.size()) {
        last.seat = visit.seat;
        working.set(visit.seat, last);
      }
      fill();
    }
  }

  void receive(Visit visit) {
    received++;
    boolean isAway = health.state() == Health.State.DOWN || health.state() == Health.State.ABSENT;
    if (isAway || visit.hasLeft() || (busy() >= workers && waiting >= room)) {
      visit.finish(Fate.REFUSED);
      return;
    }
    count();
    visit.seat = WAITING;
    waiting++;
    queue.add(visit);
    fill();
  }

  private void fill() {
    while (busy() < workers && !queue.isEmpty()) {
      Visit next = queue.remove();
      if (!next.hasLeft()) {
        begin(next);
      }
    }
  }

  private void begin(Visit visit) {
    count();
    waiting--;
    visit.seat = working.size();
    working.add(visit);
    visit.begin();
    if (health.state() == Health.State.HUNG) {
      stuck.add(visit);
    } else if (health.errorPercent() > 0 && 100 * visit.luck() < health.errorPercent()) {
      visit.after(0, Visit.Step.FINISH);
    } else {
      visit.after(visit.workMicros() * health.slowness(), Visit.Step.WORKED);
    }
  }

  void worked(Visit visit) {
    if (!visit.hasLeft()) {
      rest.accept(visit);
    }
  }

  private void failAll(List<Visit> visits) {
    List.copyOf(visits).forEach(visit -> visit.finish(Fate.FAILED));
    stuck.clear();
  }

  private void count() {
    occupancy.until(flow.nowMicros(), busy(), waiting);
  }
}
