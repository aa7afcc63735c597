package dev.faultline.check.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.check.isolation.TransactionHistory.Condition;
import dev.faultline.check.isolation.TransactionHistory.Order;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionHistoryParserTest {

  @Test
  void parsesEveryElement() {
    TransactionHistory history =
        TransactionHistoryParser.read(
            "w1(x=11) r2(x0)r2(v < 9: x0 y=unborn)\nc1 a2 [x0 << x11] [v < 9: x0]");

    assertThat(history.statements())
        .extracting(TransactionOperation::toString)
        .containsExactly("w1(x=11)", "r2(x=0)", "r2(v < 9: x=0 y=unborn)", "c1", "a2");
    assertThat(history.initialVersions()).containsExactly(new KeyVersion("x", "0"));
    assertThat(history.orders())
        .containsExactly(
            new Order("x", List.of(new KeyVersion("x", "0"), new KeyVersion("x", "11"))));
    assertThat(history.conditions())
        .containsExactly(new Condition("v < 9", List.of(new KeyVersion("x", "0"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"w1(x1) b1", "w1()", "w1(P: x1)", "r(x1)", "c1 [", "c1 []", "c1, c2"})
  void rejectsInvalidSyntax(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TransactionHistoryParser.read(text))
        .withMessageContaining("is not a part of a history: write w1(x1)");
  }

  @Test
  void versionNeedsKeyAndName() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TransactionHistoryParser.read("r1(x) c1"))
        .withMessage("'x' is not a version: write its key and its name, as in x1 or x=11");
  }
}
