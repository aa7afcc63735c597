package dev.faultline.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Sweep;
import dev.faultline.tidy.Tree;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The authorization server: from the starter to a first stage, and to all of them.
@Tag("integration")
@ExtendWith(InBrowser.class)
class AuthorizationServerTest {

  private static final String ADDRESS_CHECK =
      """
          if (context
              .client(request.clientId())
              .filter(client -> client.redirectUris().contains(request.redirectUri()))
              .isEmpty()) {
            return new Refusal("invalid_request");
          }
      """;

  @ParameterizedTest
  @MethodSource(Sweep.LANGUAGES)
  void learnerWritesTheServerStageByStage(String language, Visitor visitor) throws IOException {
    String message = language.equals("zh") ? "未登记的重定向地址" : "has not registered";
    visitor.open("/" + language + "/exercises/oauth2-code/server");
    AcceptorPanel panel = new AcceptorPanel(visitor);
    panel.run();
    assertThat(panel.verdict()).hasAttribute("data-kind", "failed");
    assertThat(panel.verdict()).containsText(message);

    panel.write(starterThatChecksTheAddress());
    panel.run();
    assertThat(panel.families().first()).hasAttribute("data-state", "passed");
    assertThat(panel.verdict()).hasAttribute("data-kind", "failed");

    panel.write(source("Reference"));
    panel.submit();
    assertThat(panel.find(".verdict .outcome[data-kind=passed]")).isVisible();
    assertThat(panel.find(".verdict .family[data-state=passed]")).hasCount(14);
  }

  /// The starter, extended to pass the first stage.
  private static String starterThatChecksTheAddress() throws IOException {
    String starter = source("Starter");
    int index = starter.indexOf("    String code = context.newSecret();");
    assertThat(index).isPositive();
    return starter.substring(0, index) + ADDRESS_CHECK + starter.substring(index);
  }

  private static String source(String name) throws IOException {
    return Files.readString(
        Tree.root().resolve("content/lessons/5-security/04-oauth2-code/server/" + name + ".java"));
  }
}
