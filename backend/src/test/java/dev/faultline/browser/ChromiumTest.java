package dev.faultline.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("integration")
@ExtendWith(InBrowser.class)
class ChromiumTest {

  /// Chromium ignores a flag that it no longer knows. Clicks in other tests would then be flaky.
  @Test
  void scrollingEndsAtOnce(Visitor visitor) {
    visitor.open("/en/glossary");

    assertThat(visitor.page().evaluate("scrollTo({top: 500, behavior: 'smooth'}), scrollY"))
        .isEqualTo(500);
  }
}
