package dev.faultline.custom.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.custom.run.RandomCallHistory.Answer;
import dev.faultline.custom.run.RandomCallHistory.DataType;
import dev.faultline.custom.run.RandomCallHistory.Get;
import dev.faultline.custom.run.RandomCallHistory.Op;
import dev.faultline.custom.run.RandomCallHistory.Put;
import dev.faultline.custom.spec.Model;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UniqueValueCheckTest {
  private static final int HISTORIES = Boolean.getBoolean("faultline.full") ? 1_500 : 200;

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REPEATING_REGISTER")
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

  /// These histories are too long for brute force.
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REPEATING_REGISTER")
  void agreesWithTheSearch(DataType type) {
    int violations = 0;
    int withPendingCalls = 0;
    int undecided = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      RandomCallHistory calls =
          new RandomCallHistory(
              type, seed, 2 + seed % 4, 40, new RandomCallHistory.Noise(0.08, 0.5));

      CheckHarness model = check(type).addAll(calls);
      CheckHarness search = OnlineLinearizabilityCheckTest.check(type).addAll(calls);

      String result = search.finish();
      if (search.failedAt >= 0) {
        // A postponed search fails at a later event.
        assertThat(model.failedAt).as("seed %d", seed).isBetween(0, search.failedAt);
      } else if (result.equals("passed")) {
        assertThat(model.finish()).as("seed %d", seed).isEqualTo("passed");
      } else {
        undecided++;
      }
      violations += model.failedAt < 0 ? 0 : 1;
      long requests = calls.events.stream().filter(HistoryEvent::isRequest).count();
      withPendingCalls += 2 * requests > calls.events.size() ? 1 : 0;
    }
    assertThat(undecided).isLessThanOrEqualTo(HISTORIES / 200);
    assertThat(violations).isBetween(HISTORIES / 4, HISTORIES * 3 / 4);
    assertThat(withPendingCalls).isGreaterThan(HISTORIES / 2);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REPEATING_REGISTER")
  void thirtyClientsWithCallsThatStayPendingAreCheap(DataType type) {
    CheckHarness run =
        check(type)
            .addAll(new RandomCallHistory(type, 1, 30, 2_400, new RandomCallHistory.Noise(0, 1)));

    assertThat(run.finish()).isEqualTo("passed");
    assertThat(run.budgetUsed()).isLessThan(0.1);
  }

  @Test
  void staleReadNamesTheMissingValue() {
    CheckHarness run = check(DataType.LIST);

    run.add(new Answer(List.of()), run.add(new Put(7), null));
    run.add(new Answer(List.of()), run.add(new Get(0), null));

    assertThat(run.finish()).startsWith("Stale read").contains("The value 7 is missing");
  }

  @Test
  void hugeOffsetIsAViolation() {
    CheckHarness run = check(DataType.LOG);

    run.add(new Answer(List.of(Integer.MAX_VALUE)), run.add(new Put(7), null));

    assertThat(run.finish()).startsWith("Wrong offset");
  }

  @Test
  void repeatedValueIsReportedToTheAuthor() {
    CheckHarness run = check(DataType.SET);

    run.add(new Put(7), null);
    run.add(new Put(7), null);

    assertThat(run.finish()).contains("needs unique values, but 7");
    assertThat(run.failedAt).isNegative();
  }

  @Test
  void ambiguousConcatenationIsReportedToTheAuthor() {
    CheckHarness run =
        new CheckHarness(it ->
            it.appendList("p", Op.class, _ -> 0)
                .write(Put.class, put -> "" + put.value())
                .read(Get.class, Answer.class, Answer::text));

    run.add(new Put(11), null);
    run.add(new Put(1), null);
    run.add(new Answer(List.of()), run.add(new Get(0), null));

    assertThat(run.finish()).contains("“1” is empty or a prefix of “11”");
  }

  private static CheckHarness check(DataType type) {
    return new CheckHarness(exercise -> {
      Model model =
          switch (type) {
            case REGISTER, REPEATING_REGISTER -> exercise.register("p", Op.class, _ -> 0, 0);
            case QUEUE -> exercise.queue("p", Op.class, _ -> 0, 0);
            case SET -> exercise.set("p", Op.class, _ -> 0);
            case LIST -> exercise.appendList("p", Op.class, _ -> 0);
            case ECHOING_STRING ->
                exercise
                    .appendList("p", Op.class, _ -> 0)
                    .read(Put.class, Answer.class, Answer::text);
            case LOG ->
                exercise
                    .appendList("p", Op.class, _ -> 0)
                    .offset(Answer.class, Answer::single)
                    .from(Get.class, Get::from);
          };
      model.write(Put.class, it -> type == DataType.ECHOING_STRING ? it.value() + "," : it.value());
      model.read(
          Get.class,
          Answer.class,
          it ->
              switch (type) {
                case REGISTER, REPEATING_REGISTER, QUEUE -> it.single();
                case SET, LIST, LOG -> it.values();
                case ECHOING_STRING -> it.text();
              });
    });
  }
}
