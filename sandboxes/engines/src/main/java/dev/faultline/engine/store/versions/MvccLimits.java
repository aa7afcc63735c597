package dev.faultline.engine.store.versions;

import static dev.faultline.engine.store.versions.MvccRequest.PURGE;

import dev.faultline.engine.store.api.Level;
import dev.faultline.engine.store.database.DatabaseScript;
import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.LimitScenarios;
import dev.faultline.sim.adversary.LimitScenarios.Unit;
import dev.faultline.sim.adversary.ValueDictionary;
import java.util.List;
import java.util.stream.IntStream;

/// The long and wide runs of the MVCC role, and those with unusual keys and ids.
final class MvccLimits {
  /// The checker's work grows with the square of this number.
  private static final int MAX_COUNT = 300;

  private static final int MAX_SEQUENTIAL = 1_100;

  private static final int MAX_FIRST_ID = 1 << 20;
  private static final int FEW_KEYS = 3;

  private final DatabaseScript script = new DatabaseScript();
  private final SeededRandom random;
  private final Level level;
  private int last;

  private MvccLimits(SeededRandom random) {
    this.random = random;
    level = random.nextBoolean() ? Level.SNAPSHOT : Level.SERIALIZABLE;
  }

  static LimitScenarios scenarios() {
    return LimitScenarios.NONE
        .sized(
            Unit.TRANSACTIONS,
            MAX_COUNT,
            (random, count) -> new MvccLimits(random).longChain(count))
        .sized(
            Unit.TRANSACTIONS,
            MAX_COUNT,
            (random, count) -> new MvccLimits(random).manyActive(count))
        .sized(
            Unit.TRANSACTIONS,
            MAX_SEQUENTIAL,
            (random, count) -> new MvccLimits(random).lateConflict(count))
        .sized(Unit.KEYS, MAX_COUNT, (random, count) -> new MvccLimits(random).manyRows(count))
        .withValues(MvccLimits::values);
  }

  /// A row gets `count` versions, committed or aborted, while an old transaction needs the first.
  private Plan longChain(int count) {
    String ending = random.oneIn(3) ? "abort" : "commit";
    boolean purges = random.nextBoolean();
    script.by(begin(), "write 0", "commit");
    int reader = begin();
    for (int i = 0; i < count; i++) {
      script.by(begin(), "write 0", ending);
    }
    script.by(begin(), "read 0", "commit");
    if (purges) {
      script.then(PURGE);
    }
    script.by(reader, "read 0", "write 0", "commit").then(PURGE);
    return script.by(begin(), "read 0", "commit").plan(1);
  }

  /// A reader begins while `count` writers are active, and must not see their later commits.
  private Plan manyActive(int count) {
    for (int key = 0; key < count; key++) {
      script.by(begin(), "write " + key);
    }
    int reader = begin();
    IntStream.rangeClosed(1, count).forEach(writer -> script.by(writer, "commit"));
    return script.then(PURGE).by(reader, "search 0-" + (count - 1), "commit").plan(1);
  }

  /// `count` transactions commit between the two halves of a lost update or a write skew.
  private Plan lateConflict(int count) {
    int first = begin();
    script.by(first, "read 0").by(begin(), "read 1", "write 0", "commit");
    for (int i = 0; i < count; i++) {
      script.by(begin(), "read " + (2 + i % MAX_COUNT), "write " + (2 + i % MAX_COUNT), "commit");
    }
    return script.by(first, level == Level.SNAPSHOT ? "write 0" : "write 1", "commit").plan(2);
  }

  /// A transaction reads or writes `count` rows, and only the first or the last has a conflict.
  private Plan manyRows(int count) {
    int contested = random.nextBoolean() ? 1 : count;
    boolean reads = level == Level.SERIALIZABLE && !random.oneIn(3);
    int wide = begin();
    int other = begin();
    IntStream.rangeClosed(1, count)
        .forEach(key -> script.by(wide, (reads ? "read " : "write ") + key));
    if (reads || level == Level.SNAPSHOT) {
      script.by(other, "read 0").by(wide, "write 0", "commit").by(other, "write " + contested);
    } else {
      script.by(other, "read " + contested).by(wide, "read 0", "commit").by(other, "write 0");
    }
    return script.by(other, "commit").plan(random.nextBoolean() ? count + 1 : 1);
  }

  /// The usual workload with keys that are far apart and ids that cross a boundary value. Its rows
  /// may have been deleted before.
  private static Plan values(SeededRandom random, ValueDictionary dictionary) {
    MvccWorkload.AccessPattern pattern = random.pick(List.of(MvccWorkload.AccessPattern.values()));
    int distance = (int) dictionary.pick(random, 1, MAX_COUNT);
    int first = Math.max(1, (int) dictionary.pick(random, 1, MAX_FIRST_ID) - random.index(4));
    MvccWorkload workload =
        new MvccWorkload(random, FEW_KEYS, 3, pattern)
            .spread(distance)
            .withIdOffset(first)
            .withPurges();
    DatabaseScript script = new DatabaseScript();
    if (random.nextBoolean()) {
      script.then(MvccRequest.begin(first, workload.level()));
      IntStream.range(0, FEW_KEYS).forEach(key -> script.by(first, "delete " + key * distance));
      script.by(first, "commit");
    }
    for (int i = 0; i < 30; i++) {
      script.then(workload.next(0).what());
    }
    return script.plan(1);
  }

  private int begin() {
    script.then(MvccRequest.begin(++last, level));
    return last;
  }
}
