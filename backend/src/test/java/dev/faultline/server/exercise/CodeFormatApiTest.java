package dev.faultline.server.exercise;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.WithServer;
import org.junit.jupiter.api.Test;
import org.springframework.http.MediaType;

class CodeFormatApiTest extends WithServer {

  @Test
  void formatsSource() {
    assertThat(format("{\"source\": \"class A{int b;}\"}", "en"))
        .isEqualTo("{\"source\":\"class A {\\n  int b;\\n}\\n\",\"unreadable\":null}");
  }

  @Test
  void syntaxErrorIsLocatedAndLocalized() {
    String broken = "{\"source\": \"class A {\\n  int b\\n}\"}";

    assertThat(format(broken, "en"))
        .contains("\"source\":null", "\"line\":2", "Line 2, column 8: ';' expected.");
    assertThat(format(broken, "zh-Hans")).contains("第 2 行第 8 列：';' expected。");
  }

  @Test
  void overlongSourceIsRejectedWithTheLimit() {
    String source = "//" + "好".repeat(90_000);

    assertThat(format("{\"source\": \"" + source + "\"}", "en"))
        .contains("\"status\":422", "too long", "256 KiB");
  }

  @Test
  void requestWithoutASourceOrATokenIsRefused() {
    assertThat(format("{}", "en")).contains("\"status\":400", "\"field\":\"source\"");
    assertThat(
            server
                .browser()
                .send(
                    server
                        .browser()
                        .to("POST", "/api/layout")
                        .contentType(MediaType.APPLICATION_JSON)
                        .bodyValue("{\"source\": \"class A {}\"}"))
                .getStatus()
                .value())
        .isEqualTo(403);
  }

  private static String format(String json, String language) {
    Browser browser = server.browser();
    browser.get("/api/lessons");
    return String.valueOf(
        browser
            .send(
                browser
                    .to("POST", "/api/layout")
                    .header("X-XSRF-TOKEN", browser.csrf())
                    .header("Accept-Language", language)
                    .contentType(MediaType.APPLICATION_JSON)
                    .bodyValue(json))
            .getResponseBody());
  }
}
