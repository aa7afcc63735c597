package dev.faultline.tidy;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;

class PrerequisitesTest {

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(strings = {"false", "0"})
  void missingPrerequisiteSkipsOutsideCi(@Nullable String ci) {
    Map<String, String> environment = ci == null ? Map.of() : Map.of("CI", ci);

    assertThatThrownBy(() -> Prerequisites.require(false, "Chromium", environment))
        .isInstanceOf(TestAbortedException.class)
        .hasMessageContaining("Chromium");
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "1"})
  void missingPrerequisiteFailsInCi(String ci) {
    assertThatThrownBy(() -> Prerequisites.require(false, "Chromium", Map.of("CI", ci)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("Chromium");
  }

  @Test
  void presentPrerequisitePasses() {
    assertThatNoException()
        .isThrownBy(() -> Prerequisites.require(true, "Chromium", Map.of("CI", "true")));
  }
}
