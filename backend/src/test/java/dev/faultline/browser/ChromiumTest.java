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
  void nextVisitorInheritsNoCookieStorageOrClock() {
    for (boolean pausesClock : new boolean[] {false, true, false}) {
      try (Visitor visitor = new Visitor(Site.shared())) {
        assertThat(visitor.page().context().cookies()).isEmpty();
        visitor.open("/assets/site.css");
        assertThat(visitor.page().evaluate("localStorage.length")).isEqualTo(0);
        assertThat(visitor.page().evaluate("new Date().getFullYear()")).isNotEqualTo(1970);

        visitor.page().evaluate("localStorage.left = document.cookie = 'left=1'");
        if (pausesClock) {
          visitor.pauseClock();
        }
      }
    }
  }

  @Test
  void scrollingEndsAtOnce(Visitor visitor) {
    visitor.open("/en/glossary");

    assertThat(visitor.page().evaluate("scrollTo({top: 500, behavior: 'smooth'}), scrollY"))
        .isEqualTo(500);
  }
}
