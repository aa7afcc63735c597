package dev.faultline.sim.adversary;

import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.scheduler.EventSummaryLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Tries random plans, and mutations of those that increased coverage or that come from the
/// families.
final class CoverageGuidedFuzzTactic implements FuzzTactic {

  /// So many changes of one run are tried in a row.
  private static final int CHANGES = 4;

  /// Out of so many attempts, it goes on from a run that showed something new, or from a plan of a
  /// family; else it draws a storm.
  private static final int TRIES = 400;

  private static final int FROM_NEWS = 25;
  private static final int FROM_FAMILIES = 45;

  /// Only the newest of the runs that showed something new are gone on from.
  private static final int KEPT = 64;

  private final RandomPlanGenerator storm;
  private final SeedPlanCorpus repertoire;
  private final SeededRandom random;
  private final TraceGuidedMutator aim;
  private final EventCoverage novelty = new EventCoverage();
  private final CodeCoverage code = new CodeCoverage();
  private final List<Made> fresh = new ArrayList<>();
  private final EventSummaryLog seen = new EventSummaryLog();
  private final EventSummaryLog seenInBase = new EventSummaryLog();

  /// A run that can be made again.
  private record Made(RandomPlanGenerator.Trouble trouble, long seed) {}

  CoverageGuidedFuzzTactic(FuzzSpecFactory arena, SeedPlanCorpus repertoire, SeededRandom random) {
    this.repertoire = repertoire;
    this.random = random;
    storm = new RandomPlanGenerator(arena);
    aim = new TraceGuidedMutator(random);
  }

  @Override
  public int share() {
    return 8;
  }

  @Override
  public void attempt(FuzzBudget budget) {
    Made base = base().orElse(null);
    if (base == null) {
      run(budget, new Made(storm.draw(random, budget.hasTime()), random.nextLong()), seen);
      return;
    }
    if (!run(budget, base, seenInBase)) {
      return;
    }
    for (int i = 0; i < CHANGES && !budget.isOver(); i++) {
      long seed = random.nextBoolean() ? base.seed() : random.nextLong();
      run(budget, new Made(aim.change(base.trouble(), seenInBase), seed), seen);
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
  private boolean run(FuzzBudget budget, Made run, EventSummaryLog sightings) {
    // What other tactics have reached is not new. Short sessions ignore the code, so that they are
    // the same in a downloaded project, which is not instrumented.
    boolean readsCode = budget.hasTime() && run.trouble().calmMicros() > 0;
    boolean _ = readsCode && code.hasGrown();
    RunResult result = budget.judge(run.trouble().plan(), run.seed(), sightings);
    if (result.outcome() instanceof RunOutcome.Inconclusive) {
      return false;
    }
    boolean isNew = run.trouble().calmMicros() > 0 && novelty.isIn(sightings);
    if (isNew || (readsCode && code.hasGrown())) {
      fresh.add(run);
    }
    return true;
  }
}
