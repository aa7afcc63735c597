package dev.faultline.check.linear;

import static dev.faultline.check.linear.TimedHistoryOperation.UNANSWERED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.custom.run.RecordedHistoryCheck;
import dev.faultline.custom.run.RecordedHistoryCheck.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UniqueWriteRegisterTest {

  @Test
  void agreesWithTheSearchAfterEveryResponse() {
    long accepted = IntStream.range(0, 5_000).filter(UniqueWriteRegisterTest::compare).count();

    assertThat(accepted).isBetween(500L, 4_500L);
  }

  @Test
  void decidesThousandsOfConcurrentWrites() {
    UniqueWriteRegister register = new UniqueWriteRegister();
    IntStream.range(0, 5_000).forEach(i -> register.onWriteStart("v" + i, 1));
    IntStream.range(0, 5_000).forEach(i -> register.onWriteEnd("v" + i, 2));

    assertThat(register.onRead("v7", 3, 4)).isTrue();
    assertThat(register.onRead("v8", 5, 6)).isFalse();
  }

  @Test
  void valueThatWasNotWrittenIsRejected() {
    assertThat(new UniqueWriteRegister().onRead("garbage", 1, 2)).isFalse();
  }

  @Test
  void repeatedValueIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new UniqueWriteRegister().onWriteStart("", 1));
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
