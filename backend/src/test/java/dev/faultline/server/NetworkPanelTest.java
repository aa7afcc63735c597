package dev.faultline.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// The network tab of the web lessons, used without script.
class NetworkPanelTest extends WithServer {

  private static final String SLIDE_TO = "act=slide.1+customer:+cost&customer:+cost=";

  @Test
  void editedRequestIsSentAndExplained() {
    String address =
        send(
            "https://shop.example/admin", "Authorization: Basic <base64>alice:wonderland</base64>");

    assertThat(body(redirect(address)))
        .contains("403 Forbidden", "the user may not access this path", "id=\"network-latest\"");
  }

  @Test
  void typedMarkupIsEscaped() {
    assertThat(body(redirect(send("https://shop.example/", "X: </textarea><img src=x>"))))
        .contains("&lt;/textarea&gt;&lt;img src=x&gt;")
        .doesNotContain("<img src=x");
  }

  @Test
  void invalidRequestIsKeptWithItsCause() {
    assertThat(body(send("https://shop.example/", "no colon")))
        .contains("“no colon” is not a header", ">no colon</textarea>");
  }

  @Test
  void unknownHostIsNotContacted() {
    assertThat(body(redirect(send("https://other.example/", ""))))
        .contains("this simulation has no host named other.example")
        .contains("news.example, router.example, shop.example");
  }

  @Test
  void unpairedTagIsNamed() {
    assertThat(body(send("https://shop.example/", "Authorization: Basic <base64>a:b")))
        .contains("The tag “&lt;base64&gt;” is not paired");
  }

  @Test
  void routerExplainsMalformedBasicHeader() {
    assertThat(body(redirect(send("http://router.example/", "Authorization: Basic !"))))
        .contains("not valid Base64");
    assertThat(body(redirect(send("http://router.example/", "Authorization: Basic YQ=="))))
        .contains("have no colon");
  }

  @Test
  void closedRowShowsTheStartOfTheBody() {
    assertThat(body(redirect("/en/explore/web/login-blocked")))
        .contains("<span class=\"network-preview\">user=alice&amp;password=guess-1</span>")
        .doesNotContain("Lockout attack");
  }

  @Test
  void animatedPresetHasAStateViewAndListsOnlyItsKind() {
    assertThat(body(redirect("/en/explore/web/login-watch-spraying")))
        .contains("class=\"state-view\"", "Lockout attack")
        .doesNotContain("network-log", "A blocked account");
  }

  @Test
  void sliderRunsItsCommandAndKeepsItsValue() {
    assertThat(body(redirect(slide("12"))))
        .contains("cost=12", "waits 256 ms", "needs 71 hours")
        .containsPattern("type=\"range\"[^>]*value=\"12\"");
  }

  @Test
  void sliderRefusesAValueOutsideItsRange() {
    assertThat(body(redirect(slide("17")))).contains("That action is not available");
  }

  @Test
  void loweringTheCostViolatesNoProperty() {
    String panel = redirect(slide("14"));
    for (String query :
        List.of(
            "act=ask.1+customer:+login+alice+wonderland",
            SLIDE_TO + "10",
            "act=ask.0+mallory:+login+alice+123456")) {
      panel = redirect(panel.replaceFirst("\\?.*", "") + "/do?" + query);
    }

    assertThat(body(panel)).contains("hash;dur=1088").doesNotContain("Timing leak");
  }

  private static String slide(String value) {
    return redirect("/en/explore/web/password-leak") + "/do?" + SLIDE_TO + value;
  }

  private static String send(String url, String headers) {
    return redirect("/en/explore/web/auth-router")
        + "/do?act=send&method=GET&url="
        + URLEncoder.encode(url, StandardCharsets.UTF_8)
        + "&headers="
        + URLEncoder.encode(headers, StandardCharsets.UTF_8);
  }

  private static String redirect(String path) {
    URI location = server.browser().get(path).getResponseHeaders().getLocation();
    return Objects.requireNonNull(location).toString().replaceFirst("#.*", "");
  }

  private static String body(String path) {
    return server.browser().body(path);
  }
}
