package dev.faultline.custom.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.custom.run.RandomCallHistory.Answer;
import dev.faultline.custom.run.RandomCallHistory.DataType;
import dev.faultline.custom.run.RandomCallHistory.Op;
import dev.faultline.custom.run.RandomCallHistory.Put;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OnlineLinearizabilityCheckTest {
  private static final int HISTORIES = Boolean.getBoolean("faultline.full") ? 1_500 : 200;

  @ParameterizedTest
  @EnumSource
  void failsAtTheSameReplyAsBruteForce(DataType type) {
    int violations = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      RandomCallHistory calls =
          new RandomCallHistory(
              type, seed, 2 + seed % 3, 18, new RandomCallHistory.Noise(0.3, 0.5));

      CheckHarness run = check(type).addAll(calls);

      assertThat(run.failedAt).as("seed %d", seed).isEqualTo(calls.firstViolation());
      assertThat(run.finish()).doesNotContain("undecided", "custom.", "{");
      violations += run.failedAt < 0 ? 0 : 1;
    }
    assertThat(violations).isBetween(HISTORIES / 20, HISTORIES * 9 / 10);
  }

  @ParameterizedTest
  @EnumSource
  void thirtyClientsWithCallsThatStayPendingAreCheap(DataType type) {
    CheckHarness run =
        check(type)
            .addAll(new RandomCallHistory(type, 1, 30, 2_400, new RandomCallHistory.Noise(0, 0)));

    assertThat(run.finish()).isEqualTo("passed");
    assertThat(run.budgetUsed()).isLessThan(0.1);
  }

  @Test
  void searchIsPostponedUntilOverlappingCallsHaveReplies() {
    CheckHarness run = check(DataType.ECHOING_STRING);
    List<HistoryEvent<?>> calls = new ArrayList<>();
    IntStream.range(0, 20).forEach(it -> calls.add(run.add(new Put(it), null)));
    List<Integer> order = IntStream.range(0, 20).map(it -> it * 7 % 20).boxed().toList();

    for (int length = 20; length > 0; length--) {
      run.add(new Answer(order.subList(0, length)), calls.get(order.get(length - 1)));
    }

    assertThat(run.finish()).isEqualTo("passed");
  }

  static CheckHarness check(DataType type) {
    return new CheckHarness(
        it -> it.linearizable("p", Op.class, List.<Integer>of(), type::next, type::result));
  }
}
