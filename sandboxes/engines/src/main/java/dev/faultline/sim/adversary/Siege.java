package dev.faultline.sim.adversary;

import dev.faultline.sim.Fault;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Leaves somebody alone in the midst of a request, for ever longer while that costs little. Who
/// tries ever more seldom, or gives up, makes few events, and so is soon left alone for minutes.
///
/// Where some can be spared, a companion may be shut in too, who is needed when the other is gone:
/// so those outside have to catch up with all that happened within.
final class Siege implements Tactic {

  private static final long SECOND = 1_000_000;
  private static final long MOST_MICROS = 600 * SECOND;
  private static final int LONGER = 5;

  /// After a run of more events, no longer one is made.
  private static final int CHEAP_EVENTS = 800;

  private static final int MOST_HOPS = 4;
  private static final int INSISTENT = 4;

  private final Arena arena;
  private final SeededRandom random;

  Siege(Arena arena, SeededRandom random) {
    this.arena = arena;
    this.random = random;
  }

  @Override
  public int share() {
    return 1;
  }

  @Override
  public void attempt(Chase chase) {
    Bout bout = arena.draw(random);
    long hop = bout.network().maxDelayMicros();
    List<Operation> asked = asked(bout, hop);
    List<Fault> faults = faults(bout, asked.getFirst(), hop + random.between(1, MOST_HOPS * hop));
    boolean isInherited = bout.spare() > 0 && bout.asksAnew() && random.nextBoolean();
    long events = 0;
    for (long span = random.between(SECOND, LONGER * SECOND);
        span <= MOST_MICROS && events < CHEAP_EVENTS && !chase.isOver();
        span *= LONGER) {
      FaultPlan siege = new FaultPlan(bout.network(), faults, span, span + bout.patienceMicros());
      Plan plan =
          isInherited
              ? inherited(bout, asked.getFirst(), span)
              : new Plan(bout.sizes(), bout.bounds(), asked, siege);
      events = chase.judge(plan, random.nextLong(), null).events();
    }
  }

  /// After `span` whoever was asked is gone for good, with as many outside as can be spared, and
  /// the next outside is asked.
  private Plan inherited(Bout bout, Operation first, long span) {
    List<Integer> nodes = new ArrayList<>(bout.mortal());
    Collections.rotate(nodes, -nodes.indexOf(first.node()));
    int within = nodes.size() / 2;
    List<Fault> faults = new ArrayList<>();
    faults.add(new Fault.Partition(nodes.subList(0, within), 0, span));
    faults.add(new Fault.Kill(first.node(), span - SECOND / 2));
    for (int gone = 1; gone < bout.spare(); gone++) {
      faults.add(new Fault.Kill(nodes.get(within + gone), span - SECOND / 2));
    }
    long due = span + bout.patienceMicros();
    return new Plan(
        bout.sizes(),
        bout.bounds(),
        List.of(first, bout.askAgain(span, nodes.get(within))),
        new FaultPlan(bout.network(), faults, due, due + 1));
  }

  /// Whoever hears nothing may ask again and again.
  private List<Operation> asked(Bout bout, long atMicros) {
    Operation first = bout.ask(atMicros);
    List<Operation> asked = new ArrayList<>(List.of(first));
    int count = bout.asksAnew() && random.index(INSISTENT) == 0 ? bout.mostAsked() : 1;
    for (int i = 1; i < count; i++) {
      asked.add(bout.askAgain(atMicros + i * SECOND / 2 / count, first.node()));
    }
    return asked;
  }

  /// Mostly the others are down: the dead cost nothing.
  private List<Fault> faults(Bout bout, Operation asked, long atMicros) {
    int alone = random.nextBoolean() ? asked.node() : random.index(bout.nodeCount());
    List<Fault> faults = new ArrayList<>();
    faults.add(new Fault.Partition(List.of(alone), atMicros, Long.MAX_VALUE));
    if (random.index(3) != 0) {
      bout.mortal().stream()
          .filter(node -> node != alone)
          .forEach(node -> faults.add(new Fault.Kill(node, atMicros)));
    }
    return faults;
  }
}
