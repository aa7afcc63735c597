package dev.faultline.engine.store.versions;

import dev.faultline.engine.store.database.DatabaseFuzzSpec;
import dev.faultline.engine.store.versions.MvccWorkload.Habit;
import dev.faultline.sim.Operation;
import dev.faultline.sim.SeededRandom;

/// The fuzzing workload: few or many transactions on few or many rows.
final class MvccFuzzSpec extends DatabaseFuzzSpec {

  private static final int MAX_ASKED = 120;
  private static final int MAX_KEYS = 6;

  /// So many that their numbers are no longer small.
  private static final int MANY = 1_000;

  /// One workload in this many has keys that are far apart.
  private static final int RARE = 16;

  private static final int FEW_ASKED = 12;

  private final MvccWorkload clients;
  private final int rows;

  MvccFuzzSpec(SeededRandom random) {
    super(MAX_ASKED);
    int keys = 1 + random.index(MAX_KEYS);
    rows = 1 + random.index(keys);
    MvccWorkload.Habit[] habits = {
      Habit.ALL_WRITE, Habit.AT_ANY_LEVEL, Habit.SERIALIZABLE, Habit.SERIALIZABLE_PAIRS
    };
    MvccWorkload work =
        new MvccWorkload(random, keys, 2 + random.index(5), habits[random.index(habits.length)])
            .after(random.index(4) == 0 ? MANY : 0);
    clients = random.nextBoolean() ? work.tidied() : work;
    if (random.oneIn(RARE)) {
      clients.spread(Long.SIZE);
    }
  }

  @Override
  public int bound() {
    return rows;
  }

  @Override
  public int usuallyAsked() {
    return FEW_ASKED;
  }

  @Override
  public Operation ask(long atMicros) {
    return clients.next(atMicros);
  }
}
