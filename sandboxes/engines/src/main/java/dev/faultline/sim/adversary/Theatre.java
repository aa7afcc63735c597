package dev.faultline.sim.adversary;

import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.Outcome;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Sightings;

/// Tries the plans that bouts write themselves, and changes of some of them. Where trouble takes a
/// dozen steps in the right order, an engine knows better than chance how to take them.
final class Theatre implements Tactic {

  /// One play in so many is changed, so often.
  private static final int CHANGED = 4;

  private static final int CHANGES = 3;

  private final Arena arena;
  private final SeededRandom random;
  private final Aim aim;
  private final Sightings seen = new Sightings();

  Theatre(Arena arena, SeededRandom random) {
    this.arena = arena;
    this.random = random;
    aim = new Aim(random);
  }

  @Override
  public int share() {
    return 100;
  }

  @Override
  public void attempt(Chase chase) {
    Bout bout = arena.draw(random);
    Plan plan = bout.play().orElseThrow();
    long seed = random.nextLong();
    if (random.index(CHANGED) != 0) {
      chase.judge(plan, seed, null);
      return;
    }
    if (chase.judge(plan, seed, seen).outcome() instanceof Outcome.Inconclusive) {
      return; // An invalid plan was not run, so there is nothing to aim at.
    }
    FaultPlan faults = plan.faults();
    long calm = Math.min(faults.healMicros(), faults.endMicros() - bout.patienceMicros());
    Storm.Trouble trouble = Storm.Trouble.of(bout, plan, calm);
    for (int i = 0; i < CHANGES && !chase.isOver(); i++) {
      chase.judge(aim.change(trouble, seen).plan(), seed, null);
    }
  }
}
