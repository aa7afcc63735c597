package dev.faultline.custom.run;

import static dev.faultline.check.linear.TimedHistoryOperation.UNANSWERED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.linear.RegisterAccess;
import dev.faultline.check.linear.TimedHistoryOperation;
import dev.faultline.check.linear.UniqueWriteRegister;
import dev.faultline.custom.run.RecordedHistoryCheck.Result;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.kit.ClientHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The checkers for registers with unique values agree with the general search.
class RegisterCheckAgreementTest {

  @Test
  void registerAgreesAfterEveryResponse() {
    long accepted = IntStream.range(0, 5_000).filter(RegisterCheckAgreementTest::compare).count();

    assertThat(accepted).isBetween(500L, 4_500L);
  }

  /// Rows may be equal, writes may stay pending, and the third value is the empty text.
  @Test
  void timelineCheckAgrees() {
    List<String> values = List.of("a", "b", "", "c");
    int violations = 0;
    for (int seed = 0; seed < 2_000; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      ClientHistory history = new ClientHistory();
      for (String value : values.subList(0, 1 + seed % values.size())) {
        int row = random.nextInt(8);
        history.writes("c0", "x", value, row);
        if (random.nextInt(4) > 0) {
          history.confirmed("x", value, row + random.nextInt(4));
        }
        row = random.nextInt(10);
        history.read("c1", "x", random.nextBoolean() ? value : "", row, row + random.nextInt(6));
      }

      boolean isRefuted = history.notLinearizable(_ -> true).isPresent();

      assertThat(RecordedHistoryCheck.of(operations(history)))
          .as("seed %d", seed)
          .isEqualTo(isRefuted ? Result.NOT_LINEARIZABLE : Result.LINEARIZABLE);
      violations += isRefuted ? 1 : 0;
    }
    assertThat(violations).isBetween(500, 1_500);
  }

  private static List<TimedHistoryOperation> operations(ClientHistory history) {
    List<TimedHistoryOperation> all = new ArrayList<>();
    history.refuted(
        _ -> true,
        entries -> {
          entries.forEach(it -> all.add(it.call()));
          return Optional.empty();
        },
        Sentence.of("unused"));
    return all;
  }

  /// Compares the two checkers on a random history, and returns whether it is linearizable.
  private static boolean compare(int seed) {
    Random random = new Random(seed);
    UniqueWriteRegister register = new UniqueWriteRegister();
    List<String> values = new ArrayList<>(List.of(""));
    List<TimedHistoryOperation> history = new ArrayList<>();
    List<TimedHistoryOperation> open = new ArrayList<>();
    boolean isValid = true;
    for (int now = 0; now < 30 && isValid; now++) {
      if (random.nextInt(6) < open.size()) {
        TimedHistoryOperation call = open.remove(random.nextInt(open.size()));
        RegisterAccess access = call.access();
        if (access instanceof RegisterAccess.Write(String value)) {
          register.onWriteEnd(value, now);
          history.remove(call);
        } else {
          String seen = values.get(Math.max(0, values.size() - 1 - random.nextInt(3)));
          access = new RegisterAccess.Read(seen);
          isValid = register.onRead(seen, call.from(), now);
        }
        history.add(new TimedHistoryOperation("x", access, call.from(), now));
        assertThat(RecordedHistoryCheck.of(history))
            .as("seed %d", seed)
            .isEqualTo(isValid ? Result.LINEARIZABLE : Result.NOT_LINEARIZABLE);
      } else if (random.nextBoolean()) {
        values.add("v" + now);
        register.onWriteStart("v" + now, now);
        open.add(
            new TimedHistoryOperation("x", new RegisterAccess.Write("v" + now), now, UNANSWERED));
        history.add(open.getLast());
      } else {
        open.add(new TimedHistoryOperation("x", new RegisterAccess.Read(""), now, UNANSWERED));
      }
    }
    return isValid;
  }
}
