package dev.faultline.check.linear;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UniqueWriteRegisterTest {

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
}
