package dev.faultline.engine.store.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The rows of a table, and the changes that transactions have made to them.
public final class TableRows {

  /// Who has written what is there from the beginning.
  public static final int NOBODY = 0;

  private static final String NONE = "–";

  /// By key, what was written and not taken back, oldest first.
  private final Map<Integer, List<Written>> keys = new TreeMap<>();

  private final List<Written> given = new ArrayList<>();
  private final List<Deed> deeds = new ArrayList<>();
  private final TreeSet<Integer> open = new TreeSet<>();
  private final TreeSet<Integer> committed = new TreeSet<>();

  /// One version of a row.
  ///
  /// @param number of the deed that wrote it, from 1; 0 where it was there from the beginning
  public record Written(int key, int transaction, int number, boolean isDeleted) {}

  /// What was done.
  ///
  /// @param versions that were seen, by key; or the one that was written. Empty where a transaction
  ///   ended
  public record Deed(Ask ask, List<Written> versions, boolean isAbort) {

    public boolean isEnd() {
      return versions.isEmpty();
    }

    public boolean isWrite() {
      return ask.kind() == Ask.Kind.WRITE || ask.kind() == Ask.Kind.DELETE;
    }
  }

  /// @param count so many rows are there from the beginning, with the keys from 0 on
  public TableRows(int count) {
    for (int key = 0; key < count; key++) {
      Written version = new Written(key, NOBODY, 0, false);
      given.add(version);
      keys.put(key, new ArrayList<>(List.of(version)));
    }
  }

  /// Carries out a statement; returns what it saw: the keys that a search has found, or who has
  /// written what was read.
  public String execute(Ask ask) {
    int transaction = ask.transaction();
    open.add(transaction);
    return switch (ask.kind()) {
      case READ, SEARCH -> {
        List<Written> seen = new ArrayList<>();
        for (int key = ask.from(); key <= ask.lastRow(); key++) {
          seen.add(newest(key));
        }
        deeds.add(new Deed(ask, List.copyOf(seen), false));
        yield ask.kind() == Ask.Kind.READ ? writer(seen.getFirst()) : found(seen);
      }
      case WRITE, DELETE -> {
        boolean isDeleted = ask.kind() == Ask.Kind.DELETE;
        Written version = new Written(ask.from(), transaction, deeds.size() + 1, isDeleted);
        keys.computeIfAbsent(ask.from(), _ -> new ArrayList<>()).add(version);
        deeds.add(new Deed(ask, List.of(version), false));
        yield "";
      }
      case COMMIT -> {
        open.remove(transaction);
        committed.add(transaction);
        deeds.add(new Deed(ask, List.of(), false));
        yield "";
      }
    };
  }

  private Written newest(int key) {
    List<Written> written = keys.getOrDefault(key, List.of());
    return written.isEmpty() ? none(key) : written.getLast();
  }

  /// What is seen of a row that nobody has written yet.
  public static Written none(int key) {
    return new Written(key, NOBODY, 0, true);
  }

  /// Who has written it; a dash where there is no row.
  public static String writer(Written version) {
    return version.isDeleted() ? NONE : "T" + version.transaction();
  }

  /// The keys of the rows that are there.
  public static String found(List<Written> seen) {
    List<String> found =
        seen.stream().filter(it -> !it.isDeleted()).map(it -> String.valueOf(it.key())).toList();
    return found.isEmpty() ? NONE : String.join(" ", found);
  }

  /// Takes back what `transaction` has done.
  public void abort(int transaction) {
    if (open.remove(transaction)) {
      deeds.add(new Deed(new Ask(transaction, Ask.Kind.COMMIT, 0, 0), List.of(), true));
    }
    keys.values().forEach(written -> written.removeIf(it -> it.transaction() == transaction));
  }

  /// What is there from the beginning.
  public List<Written> given() {
    return given;
  }

  /// All that was done, in its order.
  public List<Deed> deeds() {
    return deeds;
  }

  /// Those that are still under way.
  public Set<Integer> open() {
    return open;
  }

  public boolean isCommitted(int transaction) {
    return committed.contains(transaction);
  }

  /// The committed transactions, in the order of their numbers.
  public List<Integer> committed() {
    return List.copyOf(committed);
  }
}
