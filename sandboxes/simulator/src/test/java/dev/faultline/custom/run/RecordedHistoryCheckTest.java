package dev.faultline.custom.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.check.HistoryCounts;
import dev.faultline.check.linear.RegisterAccess;
import dev.faultline.check.linear.RegisterAccess.Append;
import dev.faultline.check.linear.RegisterAccess.Read;
import dev.faultline.check.linear.RegisterAccess.Write;
import dev.faultline.check.linear.TimedHistoryOperation;
import dev.faultline.custom.run.RecordedHistoryCheck.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecordedHistoryCheckTest {

  private static final int HISTORIES = HistoryCounts.of(4_000, 20_000);

  @Test
  void agreesWithBruteForce() {
    int linearizable = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      List<TimedHistoryOperation> history = small(new Random(seed));

      Result result = RecordedHistoryCheck.of(history);

      assertThat(result)
          .as("seed %d: %s", seed, history)
          .isEqualTo(
              BruteForceLinearizability.isLinearizable(history)
                  ? Result.LINEARIZABLE
                  : Result.NOT_LINEARIZABLE);
      linearizable += result == Result.LINEARIZABLE ? 1 : 0;
    }
    assertThat(linearizable).isBetween(HISTORIES / 5, HISTORIES * 4 / 5);
  }

  @Test
  void handlesMoreThan64PendingCalls() {
    List<TimedHistoryOperation> history = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      history.add(
          new TimedHistoryOperation(
              "x",
              new RegisterAccess.Swap(i == 0 ? "" : "" + i, "" + (i + 1)),
              0,
              TimedHistoryOperation.UNANSWERED));
    }
    history.add(new TimedHistoryOperation("x", new Read("200"), 1, 2));
    assertThat(RecordedHistoryCheck.of(history)).isEqualTo(Result.LINEARIZABLE);

    history.add(new TimedHistoryOperation("x", new Read("136"), 3, 4));
    assertThat(RecordedHistoryCheck.of(history)).isEqualTo(Result.NOT_LINEARIZABLE);
  }

  @Test
  void findsViolationAtTheEndOfALongHistory() {
    List<TimedHistoryOperation> history = new ArrayList<>();
    for (int i = 0; i < 50_000; i++) {
      String value = Integer.toString(i / 2 % 100);
      history.add(
          new TimedHistoryOperation(
              "x", i % 2 == 0 ? new Write(value) : new Read(value), i, i + 1));
    }
    assertThat(RecordedHistoryCheck.of(history)).isEqualTo(Result.LINEARIZABLE);

    history.add(new TimedHistoryOperation("x", new Read("7"), 2_000_000, 2_000_001));
    assertThat(RecordedHistoryCheck.of(history)).isEqualTo(Result.NOT_LINEARIZABLE);
  }

  @Test
  void exceedingTheBudgetIsUndecided() {
    assertThat(RecordedHistoryCheck.of(hard("x"))).isEqualTo(Result.UNDECIDED);
  }

  @Test
  void expensiveKeyDoesNotHideFailingKey() {
    List<TimedHistoryOperation> history = hard("x");
    history.add(new TimedHistoryOperation("y", new Read("never written"), 4, 5));

    assertThat(RecordedHistoryCheck.of(history)).isEqualTo(Result.NOT_LINEARIZABLE);
  }

  @Test
  void rejectsResponseBeforeInvocation() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new TimedHistoryOperation("x", new Write("a"), 2, 1))
        .withMessageContainingAll("'x'", "answered at 1", "begins at 2");
  }

  /// Thirty concurrent appends, and a read that matches none of their orders.
  private static List<TimedHistoryOperation> hard(String key) {
    List<TimedHistoryOperation> history = new ArrayList<>();
    IntStream.range(0, 30)
        .forEach(i -> history.add(new TimedHistoryOperation(key, new Append(i + " "), 0, 1)));
    history.add(new TimedHistoryOperation(key, new Read("?"), 2, 3));
    return history;
  }

  private static List<TimedHistoryOperation> small(Random random) {
    List<TimedHistoryOperation> history = new ArrayList<>();
    int keys = 1 + random.nextInt(2);
    for (int left = random.nextInt(9); left > 0; left--) {
      long from = random.nextInt(8);
      long to =
          random.nextInt(6) == 0 ? TimedHistoryOperation.UNANSWERED : from + random.nextInt(6);
      history.add(new TimedHistoryOperation("k" + random.nextInt(keys), access(random), from, to));
    }
    return history;
  }

  private static RegisterAccess access(Random random) {
    List<String> values = List.of("", "a", "a", "b", "ab");
    String one = values.get(random.nextInt(values.size()));
    return switch (random.nextInt(8)) {
      case 0, 1 -> new Read(one);
      case 2, 3, 4 -> new Write(one);
      case 5 -> new Append(one);
      case 6 -> new RegisterAccess.Swap(one, values.get(random.nextInt(values.size())));
      default -> new RegisterAccess.Refusal(one);
    };
  }
}
