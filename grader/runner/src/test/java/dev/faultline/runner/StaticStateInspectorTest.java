package dev.faultline.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.value.PayloadValues;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the detection of static state that could leak between runs.
@SuppressWarnings({
  "unused",
  "ImmutableEnumChecker",
  "ArrayRecordComponent"
}) // Typical learner code.
class StaticStateInspectorTest {

  private record Pair(int number, String text) {}

  private record Box(int[] inside) {}

  private record Wrapper(Box box) {}

  /// Short names, so that rendering hits the depth limit before the length limit.
  private record Up(@Nullable Up u) {}

  private enum Plain {
    ONE(1);

    private final int number;

    Plain(int number) {
      this.number = number;
    }
  }

  private enum MutableEnum {
    ONE;

    private int count;
  }

  private static final class Constants {
    private static final Pair PAIR = new Pair(1, "a");
    private static final long WAIT = Long.parseLong("20");
    private final List<String> own = new ArrayList<>();
  }

  private static final class Counter {
    private static int count;
  }

  private static final class Table {
    private static final List<String> ALL = new ArrayList<>();
  }

  private static final class Hidden {
    private static final Wrapper WRAPPER = new Wrapper(new Box(new int[1]));
  }

  private static final class Closure {
    private static final IntSupplier NEXT = new AtomicInteger()::incrementAndGet;
  }

  private static final class Deep {
    private static final Up CHAIN = chain(2 * PayloadValues.MAX_DEPTH);

    private static Up chain(int links) {
      return new Up(links == 0 ? null : chain(links - 1));
    }
  }

  @Test
  void constantsAreReadWithTheirValues() {
    assertThat(StaticStateInspector.constants(List.of(Constants.class, Plain.class)).orElseThrow())
        .contains("Pair(number=1, text=\"a\")", "20", "ONE");
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Counter.class,
        Table.class,
        Hidden.class,
        Closure.class,
        MutableEnum.class,
        Deep.class
      })
  void mutableOrUnreadableStateIsNotConstant(Class<?> type) {
    assertThat(StaticStateInspector.constants(List.of(Constants.class, type))).isEmpty();
  }
}
