package dev.faultline.sim.adversary;

import dev.faultline.sim.Fault;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import java.util.ArrayList;
import java.util.List;

/// Asks for a few things, one after the other, and has a [Meddler] decide what goes wrong while the
/// run goes on. Where that fails, what was done is made a plan, and the run of that plan counts.
final class Ambush implements Tactic {

  /// So many hops after a request, what it began is mostly over.
  private static final int HOPS_APART = 12;

  /// So many hops are longer than most wait before they try again.
  private static final int PATIENT_HOPS = 1_000;

  private static final int MOST_ASKED = 48;
  private static final int ENDS = 8;

  /// In one run of so many, the network repeats such a share of all messages.
  private static final int ECHOING = 6;

  private static final double ECHOES = 0.35;

  /// Long enough for a dozen tries of the most patient.
  private static final long OPEN_MICROS = 20_000_000;

  /// From what raised a suspicion it goes on in so many ways, which part up to so many events
  /// before it.
  private static final int WAYS_ON = 100;

  private static final int EVENTS_BEFORE = 30;

  private final Arena arena;
  private final SeededRandom random;

  Ambush(Arena arena, SeededRandom random) {
    this.arena = arena;
    this.random = random;
  }

  @Override
  public int share() {
    return 10;
  }

  @Override
  public void attempt(Chase chase) {
    Bout one = arena.draw(random);
    Bout another = arena.draw(random);
    // Among few, the same few choices come together much oftener.
    Bout bout = one.nodeCount() <= another.nodeCount() ? one : another;
    long hop = bout.network().minDelayMicros();
    List<Operation> asked = asked(bout, hop);
    Meddler.End end = end(bout);
    if (end == Meddler.End.SOME_STAY_AWAY && random.nextBoolean()) {
      // A later request would do the work of those who have to go on by themselves.
      asked = asked.subList(0, 1);
    }
    long calm =
        asked.getLast().atMicros()
            + (end == Meddler.End.CUT_SHORT
                ? OPEN_MICROS
                : hop * random.scaled(HOPS_APART, PATIENT_HOPS));
    long due = calm + bout.patienceMicros();
    // It cuts nothing, and tells monitors that this is no day on which nothing goes wrong.
    List<Fault> omen = List.of(new Fault.Cut(0, 0, 0, 0));
    boolean repeats =
        !bout.isConnected() && end != Meddler.End.SOME_STAY_AWAY && random.index(ECHOING) == 0;
    NetworkModel steady = new NetworkModel(hop, hop, 0, repeats ? ECHOES : 0, 0, 0, 0);
    FaultPlan faults =
        end == Meddler.End.SOME_STAY_AWAY
            ? new FaultPlan(steady, omen, due, due + 1)
            : new FaultPlan(steady, omen, calm, due);
    Plan plan = new Plan(bout.sizes(), bout.bounds(), asked, faults);
    long seed = random.nextLong();
    Meddler first = new Meddler(bout, seed, calm, end);
    run(chase, plan, seed, first);
    int suspect = first.suspectEvent().orElse(0);
    for (int way = 1; suspect > 0 && way <= WAYS_ON && !chase.isOver(); way++) {
      Meddler other = new Meddler(bout, seed, calm, end);
      other.turnAt(suspect - random.index(EVENTS_BEFORE), way);
      run(chase, plan, seed, other);
    }
  }

  private static void run(Chase chase, Plan plan, long seed, Meddler meddler) {
    if (chase.fails(plan, seed, meddler)) {
      chase.judge(plan.with(plan.faults().with(meddler.faults())), seed, null);
    }
  }

  /// Where nobody can be spared, what went wrong mostly shows only when all is well again.
  private Meddler.End end(Bout bout) {
    return switch (bout.spare() == 0 ? 0 : random.index(ENDS)) {
      case 0 -> Meddler.End.ALL_WELL;
      case 1 -> Meddler.End.SOME_STAY_AWAY;
      default -> Meddler.End.CUT_SHORT;
    };
  }

  private List<Operation> asked(Bout bout, long hop) {
    int most = Math.min(2 * bout.usuallyAsked(), MOST_ASKED);
    int count = Math.min(bout.mostAsked(), 2 + random.index(most));
    int apart = random.index(3) == 0 ? PATIENT_HOPS : HOPS_APART;
    double together = random.nextBoolean() ? 0 : 0.4;
    List<Operation> asked = new ArrayList<>();
    long time = hop;
    for (int i = 0; i < count; i++) {
      asked.add(bout.ask(time));
      time += random.between(1, hop / 2);
      time += random.chance(together) ? 0 : hop * random.scaled(HOPS_APART, apart);
    }
    return asked;
  }
}
