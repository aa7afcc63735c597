package dev.faultline.sim.adversary;

import dev.faultline.sim.Outcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Sightings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Tries storms, and changes of those that showed something new, or of the plans of families.
final class Roaming implements Tactic {

  /// So many changes of one run are tried in a row.
  private static final int CHANGES = 4;

  /// Out of so many attempts, it goes on from a run that showed something new, or from a plan of a
  /// family; else it draws a storm.
  private static final int TRIES = 400;

  private static final int FROM_NEWS = 25;
  private static final int FROM_FAMILIES = 45;

  /// Only the newest of the runs that showed something new are gone on from.
  private static final int KEPT = 64;

  private final Storm storm;
  private final Repertoire repertoire;
  private final SeededRandom random;
  private final Aim aim;
  private final Novelty novelty = new Novelty();
  private final List<Made> fresh = new ArrayList<>();
  private final Sightings seen = new Sightings();
  private final Sightings seenInBase = new Sightings();

  /// A run that can be made again.
  private record Made(Storm.Trouble trouble, long seed) {}

  Roaming(Arena arena, Repertoire repertoire, SeededRandom random) {
    this.repertoire = repertoire;
    this.random = random;
    storm = new Storm(arena);
    aim = new Aim(random);
  }

  @Override
  public int share() {
    return 8;
  }

  @Override
  public void attempt(Chase chase) {
    Made base = base().orElse(null);
    if (base == null) {
      run(chase, new Made(storm.draw(random, chase.hasTime()), random.nextLong()), seen);
      return;
    }
    if (!run(chase, base, seenInBase)) {
      return;
    }
    for (int i = 0; i < CHANGES && !chase.isOver(); i++) {
      long seed = random.nextBoolean() ? base.seed() : random.nextLong();
      run(chase, new Made(aim.change(base.trouble(), seenInBase), seed), seen);
    }
  }

  /// What to go on from; empty where something else is to be tried.
  private Optional<Made> base() {
    int roll = random.index(TRIES);
    if (roll < FROM_NEWS && !fresh.isEmpty()) {
      return Optional.of(fresh.get(fresh.size() - 1 - random.index(Math.min(fresh.size(), KEPT))));
    }
    return roll < FROM_NEWS + FROM_FAMILIES
        ? repertoire.draw(random).map(play -> new Made(play, random.nextLong()))
        : Optional.empty();
  }

  /// Returns whether the run was conclusive: after an invalid plan `sightings` is out of date.
  private boolean run(Chase chase, Made run, Sightings sightings) {
    RunResult result = chase.judge(run.trouble().plan(), run.seed(), sightings);
    if (result.outcome() instanceof Outcome.Inconclusive) {
      return false;
    }
    if (run.trouble().calmMicros() > 0 && novelty.isIn(sightings)) {
      fresh.add(run);
    }
    return true;
  }
}
