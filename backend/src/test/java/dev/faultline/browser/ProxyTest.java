package dev.faultline.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.TlsProxy;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Tests the site behind a TLS-terminating reverse proxy.
@Tag("integration")
@ExtendWith(InBrowser.class)
class ProxyTest {

  @Test
  void gradingWorksAndAllCookiesAreSecure(Visitor visitor, @TempDir Path keys) throws Exception {
    try (TlsProxy proxy = TlsProxy.start(visitor.address(), keys)) {
      Visitor outside = visitor.viaProxy(proxy.address());
      AcceptorPanel panel = AcceptorPanel.open(outside, "en");

      panel.write(AcceptorPanel.source("Reference"));
      panel.submit();

      assertThat(panel.verdict()).hasAttribute("data-kind", "passed");
      assertThat(outside.page().context().cookies())
          .allMatch(cookie -> cookie.secure)
          .extracting(cookie -> cookie.name)
          .contains("__Host-visitor", "XSRF-TOKEN");
      outside.leave();
    }
  }
}
