package dev.faultline.engine.store.versions;

import dev.faultline.engine.store.api.Level;
import dev.faultline.engine.store.database.DatabasePlanFactory;
import dev.faultline.sim.Operation;
import dev.faultline.sim.SeededRandom;
import java.util.ArrayList;
import java.util.List;

/// Generates concurrent transactions that begin, read, write and end.
final class MvccWorkload {

  private final SeededRandom random;
  private final int keys;
  private final int atOnce;
  private final Habit habit;
  private final List<Script> open = new ArrayList<>();
  private int last;
  private int apart = 1;
  private boolean isTidied;

  /// What transactions are like.
  enum Habit {
    /// Only one at a time writes, the others read; all take snapshots.
    ONE_WRITES,
    /// All write what they like, and take snapshots.
    ALL_WRITE,
    /// Some see what is committed by the time they read.
    AT_ANY_LEVEL,
    /// They come out as if one had run after the other. They read much and write little.
    SERIALIZABLE,
    /// The same, and each has to do with two rows at most: where something goes wrong, it often
    /// takes three of them.
    SERIALIZABLE_PAIRS
  }

  /// What one transaction still wants.
  private record Script(int transaction, boolean writes, List<String> wanted) {}

  /// @param keys how many there are to choose from
  /// @param atOnce the most transactions that are under way together
  MvccWorkload(SeededRandom random, int keys, int atOnce, Habit habit) {
    this.random = random;
    this.keys = keys;
    this.atOnce = atOnce;
    this.habit = habit;
  }

  /// The same, where others have been there before.
  MvccWorkload after(int transactions) {
    last = transactions;
    return this;
  }

  /// The same, where old versions are thrown away now and then.
  MvccWorkload tidied() {
    isTidied = true;
    return this;
  }

  /// The same, where keys are the multiples of `distance`.
  MvccWorkload spread(int distance) {
    apart = distance;
    return this;
  }

  /// What somebody wants next.
  Operation next(long atMicros) {
    return new Operation(atMicros, DatabasePlanFactory.NODE, what());
  }

  private String what() {
    if (open.isEmpty() || (open.size() < atOnce && random.nextBoolean())) {
      return begin();
    }
    if (isTidied && random.index(8) == 0) {
      return MvccRequest.TIDY;
    }
    Script chosen = open.get(random.index(open.size()));
    String what = chosen.wanted().removeFirst();
    if (chosen.wanted().isEmpty()) {
      open.remove(chosen);
    }
    return "T" + chosen.transaction() + " " + what;
  }

  private String begin() {
    boolean isAlone = habit != Habit.ONE_WRITES || open.stream().noneMatch(Script::writes);
    boolean writes = isAlone && random.index(4) != 0;
    open.add(
        new Script(
            ++last, writes, habit == Habit.SERIALIZABLE_PAIRS ? pair(writes) : some(writes)));
    return MvccRequest.begin(last, level());
  }

  private List<String> pair(boolean writes) {
    int key = random.index(keys);
    String other = (writes ? "write " : "read ") + (key + 1) % keys * apart;
    return new ArrayList<>(
        random.index(4) == 0
            ? List.of(other, "read " + key * apart, "commit")
            : List.of("read " + key * apart, other, "commit"));
  }

  private List<String> some(boolean writes) {
    List<String> wanted = new ArrayList<>();
    for (int count = 1 + random.index(4); count > 0; count--) {
      wanted.add(statement(writes && random.nextBoolean()));
    }
    if (habit == Habit.SERIALIZABLE && writes) {
      // Whoever has read much, writes a little: that is what goes wrong.
      wanted.addFirst("search 0-" + (keys - 1) * apart);
      wanted.add(statement(true));
    }
    wanted.add(random.index(6) == 0 ? "abort" : "commit");
    return wanted;
  }

  Level level() {
    return switch (habit) {
      case ONE_WRITES, ALL_WRITE -> Level.SNAPSHOT;
      case AT_ANY_LEVEL -> random.nextBoolean() ? Level.SNAPSHOT : Level.READ_COMMITTED;
      case SERIALIZABLE, SERIALIZABLE_PAIRS -> Level.SERIALIZABLE;
    };
  }

  private String statement(boolean writes) {
    int key = random.index(keys);
    if (writes) {
      return (random.index(4) == 0 ? "delete " : "write ") + key * apart;
    }
    int to = Math.min(keys - 1, key + random.index(3));
    return random.index(3) == 0
        ? "search " + key * apart + "-" + to * apart
        : "read " + key * apart;
  }
}
