package dev.faultline.check.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.recovery.PageMismatch.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExpectedPageStateTest {

  private static final int PAGES = 3;

  private final ExpectedPageState expected = new ExpectedPageState();

  @Test
  void crashKeepsOnlyCommittedChanges() {
    expected.onChange(1, 0, 30);
    commit(1);
    expected.onChange(2, 0, 5);
    expected.onCrash();

    assertThat(check(30)).isEmpty();
    assertThat(expected.isOpen(2)).isFalse();
  }

  @Test
  void classifiesEachMismatch() {
    expected.onChange(1, 0, 30);
    expected.onChange(1, 1, -30);
    commit(1);
    expected.onChange(2, 0, 7);
    expected.onAbort(2);

    assertThat(check(0, 0)).contains(new PageMismatch(Kind.LOST, 1, 0, 30, 0));
    assertThat(check(30, -60)).contains(new PageMismatch(Kind.TWICE, 1, 1, -30, -60));
    assertThat(check(37, -30)).contains(new PageMismatch(Kind.LEFT, 2, 0, 30, 37));
    assertThat(check(23, -30)).contains(new PageMismatch(Kind.UNDONE_TWICE, 2, 0, 30, 23));
    assertThat(check(31, -30)).contains(new PageMismatch(Kind.ODD, -1, 0, 30, 31));
  }

  @Test
  void interruptedCommitMustBeAtomic() {
    assertThat(interrupted().check(page -> new long[] {30, -30}[page])).isEmpty();
    assertThat(interrupted().check(page -> 0)).isEmpty();
    assertThat(interrupted().check(page -> new long[] {30, 0}[page]))
        .contains(new PageMismatch(Kind.HALF, 1, 0, 0, 30));
  }

  @Test
  void lostChangeIsNotAttributedToInterruptedCommit() {
    expected.onChange(1, 0, 5);
    commit(1);
    expected.onChange(2, 1, 7);
    expected.onCommitStart(2);
    expected.onCrash();

    assertThat(check(0, 7)).contains(new PageMismatch(Kind.LOST, 1, 0, 5, 0));
  }

  private static ExpectedPageState interrupted() {
    ExpectedPageState expected = new ExpectedPageState();
    expected.onChange(1, 0, 30);
    expected.onChange(1, 1, -30);
    expected.onCommitStart(1);
    expected.onCrash();
    return expected;
  }

  @Test
  void observedOutcomeOfInterruptedCommitIsFinal() {
    ExpectedPageState rolledBack = interrupted();
    ExpectedPageState applied = interrupted();

    assertThat(rolledBack.check(page -> 0)).isEmpty();
    assertThat(applied.check(page -> new long[] {30, -30}[page])).isEmpty();

    assertThat(rolledBack.check(page -> new long[] {30, -30}[page])).isPresent();
    assertThat(applied.check(page -> 0)).isPresent();
  }

  @Test
  void rejectsChangeByFinishedTransaction() {
    expected.onChange(1, 0, 30);
    commit(1);

    assertThatThrownBy(() -> expected.onChange(1, 0, 1))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("transaction 1 is over, and changes page 0");
  }

  /// On random histories, with or without a corrupted page, the checker accepts exactly the states
  /// that the model allows.
  @Test
  void agreesWithReferenceModel() {
    int accepted = 0;
    for (int seed = 0; seed < 4_000; seed++) {
      Random random = new Random(seed);
      ReferenceModel model = new ReferenceModel();
      ExpectedPageState checker = new ExpectedPageState();
      IntStream.range(0, PAGES).forEach(checker::track);
      for (int step = random.nextInt(20); step > 0; step--) {
        model.step(random, checker);
      }
      List<long[]> allowed = model.allowed();
      long[] seen = allowed.get(random.nextInt(allowed.size())).clone();
      if (random.nextBoolean()) {
        seen[random.nextInt(PAGES)] += random.nextInt(5) - 2;
      }
      boolean isAllowed = allowed.stream().anyMatch(pages -> Arrays.equals(pages, seen));

      assertThat(checker.check(page -> seen[page]).isEmpty())
          .as("seed %d", seed)
          .isEqualTo(isAllowed);
      accepted += isAllowed ? 1 : 0;
    }
    assertThat(accepted).isBetween(1_500, 3_500);
  }

  private void commit(int transaction) {
    expected.onCommitStart(transaction);
    expected.onCommit();
  }

  private Optional<PageMismatch> check(long... pages) {
    return expected.check(page -> pages[page]);
  }

  /// Keeps every change, and adds up those that count.
  private static final class ReferenceModel {

    private record Change(int transaction, int page, long amount) {}

    private final List<Change> changes = new ArrayList<>();
    private final Map<Integer, Boolean> counts = new TreeMap<>();
    private final TreeSet<Integer> open = new TreeSet<>();
    private int last;
    private int inDoubt;

    void step(Random random, ExpectedPageState checker) {
      int chosen = open.isEmpty() ? 0 : new ArrayList<>(open).get(random.nextInt(open.size()));
      int roll = random.nextInt(8);
      if (inDoubt > 0) {
        return; // No operation runs before the pages are checked.
      }
      if (roll < 5 || open.isEmpty()) {
        int transaction = open.isEmpty() || random.nextInt(3) == 0 ? ++last : chosen;
        Change change = new Change(transaction, random.nextInt(PAGES), random.nextInt(4) - 1L);
        changes.add(change);
        open.add(transaction);
        counts.put(transaction, true);
        checker.onChange(transaction, change.page(), change.amount());
      } else if (roll == 5) {
        open.remove(chosen);
        checker.onCommitStart(chosen);
        checker.onCommit();
      } else if (roll == 6) {
        open.remove(chosen);
        counts.put(chosen, false);
        checker.onAbort(chosen);
      } else {
        if (random.nextBoolean()) {
          checker.onCommitStart(chosen);
          inDoubt = chosen;
        }
        checker.onCrash();
        open.forEach(transaction -> counts.put(transaction, false));
        open.clear();
      }
    }

    List<long[]> allowed() {
      List<long[]> allowed = new ArrayList<>(List.of(balances()));
      if (inDoubt > 0) {
        counts.put(inDoubt, true);
        allowed.add(balances());
      }
      return allowed;
    }

    private long[] balances() {
      long[] pages = new long[PAGES];
      for (Change change : changes) {
        pages[change.page()] +=
            counts.getOrDefault(change.transaction(), false) ? change.amount() : 0;
      }
      return pages;
    }
  }
}
